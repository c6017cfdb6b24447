package io.revtree.cli.status;

import io.revtree.cli.command.Author;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.status.Reconcilers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code pause} command, which stops the new calls of a reconciler. */
@Command(
        name = "pause",
        description = {
            "Stop new calls of a reconciler until it is resumed.",
            "Running calls finish, and commits are still accepted. The pause survives restarts, and status shows who paused."
        },
        footer = {"", "Examples:", "  revtree pause push"})
public final class PauseCommand extends ReconcilerCommand {

    @Parameters(paramLabel = "RECONCILER", description = "The name of the reconciler.")
    private String name = "";

    @Mixin
    private final Author author = new Author();

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToWrite(author)) {
            Reconcilers reconcilers = tree.service().reconcilers();
            reconcilers.pause(named(reconcilers, name).name(), author.name(terminal()));
        }
    }
}
