package io.revtree.cli.read;

import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.request.DiffRequest;
import io.revtree.value.ChangeLines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code diff} command, which prints the differences between two states of the tree. */
@Command(
        name = "diff",
        description = {
            "Print the differences between two states, sorted by path.",
            "A line with + or - is an added or removed node with its own fields. A line with ~ is a leaf with its old"
                    + " and new value, where a default value may show as unset, or an element that was inserted, removed or moved."
        },
        footer = {"", "Examples:", "  revtree diff main~1", "  revtree diff before-upgrade main /devices/olt-01"})
public final class DiffCommand extends ServiceCommand {

    @Parameters(
            index = "0",
            paramLabel = "FROM",
            description = "The old state: a branch, a tag, a commit id or main~3.")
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

    @Option(names = "--whole", description = "Print a changed list, map, Struct or Any whole, instead of its leaves.")
    private boolean isWhole;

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
        try (TreeConnection tree = openToRead()) {
            String after = to.isEmpty() || isPath ? tree.branch() : to;
            DiffRequest request = new DiffRequest(from, after, below.equals("/") ? null : below, false);
            if (jsonPatch) {
                out.line(tree.service().jsonPatch(request));
                return;
            }
            ChangeLines lines = tree.changeLines(out, isWhole);
            tree.service().diff(request).changes().forEach(change -> {
                hasChanges = true;
                lines.print(change);
            });
            if (!hasChanges) {
                ReadCommand.checkExists(tree.at(after), below);
            }
        }
    }
}
