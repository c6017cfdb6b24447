package io.revtree.cli.status;

import io.revtree.cli.command.ServiceCommand;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;

/** A command about the reconcilers of all branches, or with {@code --branch} about those of one. */
abstract class ReconcilerCommand extends ServiceCommand {

    /** Returns whether {@code --branch} leaves a reconciler in. */
    final boolean isSelected(ReconcilerStatus status) {
        return namedBranch() == null || status.branch().equals(namedBranch());
    }

    /** Returns the status of a reconciler, and refuses one that follows another branch than {@code --branch}. */
    final ReconcilerStatus named(Reconcilers reconcilers, String name) {
        ReconcilerStatus status = reconcilers.status(name);
        if (!isSelected(status)) {
            throw new CommandFault("'" + name + "' follows the branch " + status.branch() + "; leave out --branch");
        }
        return status;
    }

    /** Tells the user why a reconciler makes no calls, so that nobody waits for them in vain. */
    final void noteIfStopped(ReconcilerStatus status) {
        noteIfIdle(status);
        Rollouts rollouts = status.rollouts();
        if (rollouts != null && rollouts.halted() != null) {
            note(status.name() + ": " + Text.plain(rollouts.halted()));
        } else if (rollouts != null && rollouts.windowOpens() != null && rollouts.held() > 0) {
            note(status.name() + ": the window is closed until " + rollouts.windowOpens());
        }
    }

    /** Does the same without the reasons of roll-outs. */
    final void noteIfIdle(ReconcilerStatus status) {
        if (status.instance() == null) {
            note(status.name() + ": no instance is running, so no call is made until one starts");
        }
        if (status.paused() != null) {
            note(status.name() + ": " + Text.plain(status.paused()));
        }
    }
}
