package io.revtree.cli.write;

import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rm} command, which removes children from containers. */
@Command(
        name = "rm",
        description = {
            "Remove nodes and everything below them, and print the id of the commit.",
            "With --all, the paths name containers, and all their children are removed."
        },
        footer = {"", "Example: revtree rm /devices/onu-01-00 -m 'returned'"})
public final class RmCommand extends WriteCommand {

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "A child of a container; with --all, a container.")
    private List<String> paths = List.of();

    @Option(names = "--all", description = "Remove all children of the containers.")
    private boolean all;

    @Override
    Request prepare() {
        return tree -> new Write.Edits(paths.stream().map(this::edit).toList(), List.of(), null);
    }

    private Edit edit(String path) {
        return all ? new Edit.PutChildren(path, List.of()) : new Edit.Remove(path);
    }
}
