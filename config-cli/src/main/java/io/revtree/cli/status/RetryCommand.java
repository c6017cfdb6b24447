package io.revtree.cli.status;

import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code retry} command, which makes targets of a reconciler due at once. */
@Command(
        name = "retry",
        description = {
            "Call targets of a reconciler again.",
            "The targets at or below PATH are called again even if they are applied, and the halts that they have caused end. The command does not wait for the calls; status shows them."
        },
        footer = {"", "Examples:", "  revtree retry push /devices/olt-01", "  revtree retry push --all"})
public final class RetryCommand extends ReconcilerCommand {

    @Parameters(index = "0", paramLabel = "RECONCILER", description = "The name of the reconciler.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "The target, or a node above targets.")
    private @Nullable String path;

    @Option(names = "--all", description = "Retry all targets that have failed, also in a check, or have drifted.")
    private boolean isAll;

    @Option(
            names = "--give-up",
            description =
                    "Drop the pending removals at or below PATH, for hosts that are gone. This needs the role admin or the right steer.")
    private boolean givesUp;

    @Override
    protected void run(Output out) {
        if (isAll == (path != null)) {
            throw usage("give either the PATH of a target or --all");
        }
        if (givesUp && isAll) {
            throw usage("--give-up needs the PATH of a removed target");
        }
        try (TreeConnection tree = openToWrite()) {
            Reconcilers reconcilers = tree.service().reconcilers();
            ReconcilerStatus status = named(reconcilers, name);
            if (givesUp && path != null) {
                note(Text.count(reconcilers.giveUp(name, path), "removal is", "removals are")
                        + " given up; these devices keep their configuration");
                return;
            }
            long count = path == null ? reconcilers.retryAll(name) : reconcilers.retry(name, path);
            if (count == 0) {
                note("no target has failed or drifted");
                return;
            }
            note(Text.count(count, "target is", "targets are")
                    + (status.rollouts() == null ? " due at once" : " due; waves and the window still apply"));
            noteIfStopped(reconcilers.status(name));
        }
    }
}
