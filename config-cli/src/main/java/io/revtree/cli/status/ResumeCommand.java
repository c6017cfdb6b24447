package io.revtree.cli.status;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.refs.UnconfirmedNotes;
import io.revtree.cli.terminal.Output;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code resume} command, which ends the pause of a reconciler. */
@Command(
        name = "resume",
        description = {
            "Resume a reconciler that an operator or a brake has paused.",
            "The calls that a brake has held back are then made, including removals; status --pending lists them."
        },
        footer = {"", "Examples:", "  revtree resume push"})
public final class ResumeCommand extends ReconcilerCommand {

    @Parameters(paramLabel = "RECONCILER", description = "The name of the reconciler.")
    private String name = "";

    @Override
    protected void run(Output out) {
        try (TreeConnection tree = openToWrite()) {
            Reconcilers reconcilers = tree.service().reconcilers();
            if (named(reconcilers, name).paused() == null) {
                note(name + " is not paused");
                return;
            }
            UnconfirmedNotes.of(tree.service()).forEach(this::note);
            reconcilers.resume(name);
            ReconcilerStatus status = reconcilers.status(name);
            noteIfStopped(status);
            if (status.drifted() > 0) {
                note(name + ": resuming does not call drifted targets; " + nextCommand("status " + name)
                        + " says what they need");
            }
        }
    }
}
