package io.revtree.cli.confirm;

import io.revtree.ConfigException;
import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import io.revtree.store.StoreException;
import org.jspecify.annotations.Nullable;

/** A command about the waiting commits of all branches, or with {@code --branch} of one. After its own work, it keeps their deadlines. */
abstract class DeadlineCommand extends ServiceCommand {

    @Override
    protected final boolean keepsDeadlines() {
        return true;
    }

    /** Returns whether {@code --branch} leaves a commit in. */
    final boolean isSelected(DeadlineStatus status) {
        return namedBranch() == null || status.branch().equals(namedBranch());
    }

    /** Returns the state of a commit, and refuses one of another branch than {@code --branch}. */
    final DeadlineStatus named(Confirmations confirmations, @Nullable String commit) {
        DeadlineStatus status = confirmations.status(commit);
        if (!isSelected(status)) {
            throw new CommandFault("commit " + CommitLines.shortId(status.commit()) + " is on the branch "
                    + Text.plain(status.branch()) + "; leave out --branch");
        }
        return status;
    }

    final Notes notes(TreeConnection tree) {
        return new Notes(terminal(), tree.service());
    }

    /** Rolls back the overdue commits of a store, and tells which. A failure is a note, so that the exit code is that of the request. */
    final void settle(TreeConnection tree) {
        if (!(address() instanceof StoreAddress)) {
            return; // A server does that all the time.
        }
        Notes notes = notes(tree);
        try {
            tree.service().confirmations().settle().forEach(notes::tell);
        } catch (ConfigException | StoreException e) {
            notes.tell("overdue commits cannot be rolled back now: " + Notes.reason(e));
        }
    }
}
