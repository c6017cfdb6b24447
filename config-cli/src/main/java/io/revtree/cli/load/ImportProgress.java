package io.revtree.cli.load;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.cli.terminal.StepProgress;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.Outcome;
import io.revtree.service.request.Edit;
import io.revtree.service.text.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The progress of an import, and the summary at its end. The summary counts the nodes of the input, because the number of changed nodes
 * would cost a diff. A script gets it only for a large import.
 */
final class ImportProgress {

    private static final int LARGE_NODES_MIN = 10_000;

    private final long startNanos = System.nanoTime();
    private List<Edit> written = List.of();

    /** Writes an input to a path, as {@link ImportInput#put} does. */
    Outcome put(Terminal terminal, ImportInput input, String path, ImportTarget target) {
        Outcome outcome;
        try (StepProgress progress = new StepProgress(terminal)) {
            if (input instanceof SubtreeText) { // directories and tables count their files and rows
                progress.begin("parsing the input");
            }
            outcome = input.put(path, new ImportTarget(target.state(), target.codec(), edits -> {
                written = edits.stream()
                        .filter(edit -> !(edit instanceof Edit.Remove))
                        .toList();
                progress.begin("writing the nodes");
                return target.write(edits);
            }));
        }
        Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
        long nodes = input instanceof TableInput ? 0 : nodes(target.state().schema()); // a table has its own summary
        if (nodes >= (terminal.showsErrors() ? 1 : LARGE_NODES_MIN)) {
            terminal.errorLineIfOpen("revtree: "
                    + (outcome.isCommitted() && outcome.proposal() == null ? "imported " : "read ")
                    + Text.count(nodes, "node", "nodes")
                    + (input instanceof DirectoryInput ? " from " + Text.count(written.size(), "file", "files") : "")
                    + String.format(Locale.ROOT, " in %.1f s", time.toMillis() / 1000.0));
        }
        return outcome;
    }

    private long nodes(Schema schema) {
        long count = 0;
        for (Edit edit : written) {
            if (edit instanceof Edit.Put put) {
                count += nodes(declaration(schema, put.path()), List.of(put.value()));
            } else if (edit instanceof Edit.PutChildren put) {
                count += nodes(declaration(schema, put.path()), put.children());
            }
        }
        return count;
    }

    private static PathDeclaration declaration(Schema schema, String path) {
        return PathDeclaration.of(schema, PathDeclaration.canonicalPath(schema, path));
    }

    /** Returns the number of sibling nodes with all their descendants. */
    private static long nodes(PathDeclaration declared, List<?> siblings) {
        long count = siblings.size();
        for (PathDeclaration child : declared.children()) {
            for (Object sibling : siblings) {
                Message node = (Message) sibling;
                FieldDescriptor field = child.fieldIn(node);
                if (node.getField(field) instanceof List<?> children) {
                    count += nodes(child, children);
                } else if (node.hasField(field)) {
                    count += nodes(child, List.of(node.getField(field)));
                }
            }
        }
        return count;
    }
}
