package io.revtree.cli.write;

import io.revtree.InvalidPathException;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.TreeState;
import io.revtree.service.request.Edit;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.text.Text;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --where}, with which the path of an edit is a pattern. */
final class WhereOption {

    /** The remedy after each try has met a conflict. */
    static final String CONFLICT_ADVICE = "Others keep changing these nodes; try again, or change fewer nodes at once";

    @Option(
            names = "--where",
            paramLabel = "CONDITION",
            description =
                    "Take PATH as a pattern, and change all nodes that meet this condition of find, in one commit. It can be repeated.")
    private List<String> conditions = List.of();

    List<String> conditions() {
        return conditions;
    }

    boolean isGiven() {
        return !conditions.isEmpty();
    }

    /** Returns the write of edits, or with the option that of one edit of many nodes. */
    Write write(List<Edit> edits, TreeState head, Terminal terminal) {
        if (isGiven()) {

            return new Write.Bulk(
                    edits.get(0),
                    conditions,
                    new ProgressPrinter<Long>(terminal, nodes -> Text.count(nodes, "node", "nodes") + " searched")
                            ::accept);
        }
        for (Edit edit : edits) {
            if (edit.path().contains("*") && !exists(edit.path(), head)) {
                throw new CommandFault(
                        edit.path() + ": no such node; a pattern needs a condition, as in --where role=spine");
            }
        }
        return new Write.Edits(edits, List.of(), null);
    }

    /** Returns whether the asterisks of a path belong to keys. */
    private static boolean exists(String path, TreeState head) {
        try {
            return head.exists(path);
        } catch (InvalidPathException | RequestException e) {
            return false;
        }
    }
}
