package io.revtree.cli.write;

import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import org.eclipse.jetty.server.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code mv} command, which changes the key of a child and all references to it. */
@Command(
        name = "mv",
        description = {
            "Give a child another key, and change all references to it.",
            "The command prints the id of the commit.",
            "The child keeps everything below it, and stays in its container. refs lists the references.",
            "A reconciler sees a removal and then an addition; the command warns of that, also with --dry-run."
        },
        footer = {"", "Example: revtree mv /profiles/gold /profiles/premium --dry-run"})
public final class MvCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "PATH", description = "A child of a container with keys.")
    private String path = "";

    @Parameters(index = "1", paramLabel = "NEW_PATH", description = "The path of the child with its new key.")
    private String newPath = "";

    @Override
    Request prepare() {
        if (newPath.endsWith("/")) { // that would be the empty key, and not "into this folder"
            throw usage(newPath + " lacks the new key; write " + newPath + "KEY");
        }
        return tree -> Write.Edits.of(new Edit.Move(path, newPath));
    }
}
