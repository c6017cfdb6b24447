package io.revtree.cli.confirm;

import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** The {@code rollback} command, which rolls a waiting commit back before its deadline. */
@Command(
        name = "rollback",
        description = {
            "Roll back a commit that waits for its confirmation.",
            "The command prints the id of the new commit.",
            "Values that others have changed since then are kept, and are listed on stderr. The exit code is 1 if the commit was"
                    + " confirmed before; use revert for such a commit. Afterwards, other commits that are overdue are"
                    + " rolled back."
        },
        footer = {"", "Examples:", "  revtree rollback", "  revtree rollback 3f9a0c"})
public final class RollbackCommand extends DecidingCommand {

    @Override
    DeadlineStatus decide(Confirmations confirmations, @Nullable String revision) {
        return confirmations.rollback(revision);
    }
}
