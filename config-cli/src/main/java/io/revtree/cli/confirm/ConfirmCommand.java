package io.revtree.cli.confirm;

import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code confirm} command, which lets a waiting commit stay, or gives it more time. */
@Command(
        name = "confirm",
        description = {
            "Confirm a commit that was made with --confirm-within, so that it stays.",
            "The exit code is 1 if it was rolled back before. Confirming a merge adds the merge commit, whose id is"
                    + " printed. Afterwards, other commits that are overdue are rolled back."
        },
        footer = {"", "Examples:", "  revtree confirm", "  revtree confirm 3f9a0c --extend 10m"})
public final class ConfirmCommand extends DecidingCommand {

    @Option(
            names = "--extend",
            paramLabel = "TIME",
            converter = TimeToConfirm.class,
            description = "Do not confirm yet; move the deadline by this time, to at most a day after the commit.")
    private @Nullable Duration more;

    @Override
    DeadlineStatus decide(Confirmations confirmations, @Nullable String revision) {
        return more == null ? confirmations.confirm(revision) : confirmations.extend(revision, more);
    }
}
