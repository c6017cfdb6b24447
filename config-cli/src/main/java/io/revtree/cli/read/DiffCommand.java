package io.revtree.cli.read;

import io.revtree.ConfigChange;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.terminal.Output;
import io.revtree.service.Comparison;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.RefKind;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code diff} command, which prints the differences between two states of the tree. */
@Command(
        name = "diff",
        description = {
            "Print the differences between two states, sorted by path.",
            "A line with + or - is an added or removed node with its own fields. A line with ~ is a leaf with its old"
                    + " and new value, where a default value may show as unset, or an element that was inserted, removed or moved.",
            "Without PATH, the changes of the schema come first."
        },
        footer = {
            "",
            "Examples:",
            "  revtree diff main~1",
            "  revtree diff before-upgrade main /devices/olt-01",
            "  revtree diff main...upgrade --unified"
        })
public final class DiffCommand extends ServiceCommand {

    private static final String RANGE = "...";

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description =
                    "The old state: a branch, a tag, a commit id or main~3. With A...B instead of FROM and TO, B is"
                            + " compared with the merge base of both; an empty side is --branch.")
    private String from = "";

    @Parameters(
            index = "1",
            paramLabel = "TO",
            arity = "0..1",
            description = "The new state; by default the newest one of --branch.")
    private String to = "";

    @Parameters(
            index = "2",
            paramLabel = "PATH",
            arity = "0..1",
            description = "Compare only this node and the nodes below it; by default /.")
    private @Nullable String path;

    @Option(
            names = "--json-patch",
            description = "Print a JSON Patch (RFC 6902) that turns the export of FROM into that of TO.")
    private boolean jsonPatch;

    @Mixin
    private DiffStyle style = new DiffStyle();

    @Mixin
    private EffectiveOption effective = new EffectiveOption();

    private boolean hasChanges;

    @Override
    protected boolean isPaged() {
        return true;
    }

    @Override
    protected void run(Output out) {
        // FROM PATH is enough, too.
        boolean isPath = path == null && to.startsWith("/");
        String below = isPath ? to : path == null ? "/" : path;
        if (jsonPatch && !below.equals("/")) {
            throw usage("a JSON Patch covers the whole tree; leave out PATH");
        }
        if (jsonPatch && style.isUnified()) {
            throw usage("give either --json-patch or --unified");
        }
        try (TreeConnection tree = openToRead()) {
            print(tree, isPath ? "" : to, below, out);
        }
    }

    private void print(TreeConnection tree, String after, String below, Output out) {
        DiffRequest request = request(tree, after, below.equals("/") ? null : below);
        if (jsonPatch) {
            out.line(tree.service().jsonPatch(request));
            return;
        }
        Consumer<ConfigChange> printer = style.printer(tree, out);
        Comparison comparison = tree.service().diff(request);
        SchemaLines.print(comparison.schema(), out);
        comparison.changes().forEach(change -> {
            hasChanges = true;
            printer.accept(change);
        });
        if (!hasChanges) {
            ReadCommand.checkExists(tree.at(request.to()), below);
        }
    }

    /** Returns the request for FROM and a new state, which is empty if the user has given none. */
    private DiffRequest request(TreeConnection tree, String after, @Nullable String below) {
        int dots = from.indexOf(RANGE);
        if (dots < 0 || isRef(tree, from.split("~", 2)[0])) {
            return new DiffRequest(from, orBranch(after, tree), below, false, effective.isGiven());
        }
        if (!after.isEmpty()) {
            throw usage(from + " names both states; leave out " + after);
        }
        return new DiffRequest(
                orBranch(from.substring(0, dots), tree),
                orBranch(from.substring(dots + RANGE.length()), tree),
                below,
                true, effective.isGiven());
    }

    /** Returns whether the dots are part of the name of a branch or a tag. */
    private static boolean isRef(TreeConnection tree, String name) {
        return name.contains(RANGE)
                && Stream.of(RefKind.values())
                        .anyMatch(kind -> tree.service().refs(kind, name, 1).containsKey(name));
    }

    private static String orBranch(String revision, TreeConnection tree) {
        return revision.isEmpty() ? tree.branch() : revision;
    }
}
