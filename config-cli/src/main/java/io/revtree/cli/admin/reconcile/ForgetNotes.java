package io.revtree.cli.admin.reconcile;

import io.revtree.cli.command.StoreAddress;
import io.revtree.cli.command.TargetPages;
import io.revtree.service.text.Text;
import io.revtree.service.value.Arguments;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import org.jspecify.annotations.Nullable;

/** The texts about a reconciler whose records are about to be deleted. */
record ForgetNotes(ReconcilerStatus status) {

    /** Returns the warning that its records keep targets from their calls, or have removals; otherwise null. */
    @Nullable
    String harm(Reconcilers reconcilers) {
        Rollouts rollouts = status.rollouts();
        boolean isHalted = rollouts != null && rollouts.halted() != null;
        // With waves, an absent target is not counted as held, but needs its wave all the same.
        long held = status.drifted() + (status.paused() != null || rollouts != null ? status.due() : 0);
        if (held == 0 && !isHalted) {
            return TargetPages.all(reconcilers, status.name(), TargetQuery.PENDING)
                    .filter(TargetStatus::isRemoved)
                    .findFirst()
                    .map(gone -> status.name() + " has pending removals, such as that of " + Text.plain(gone.path())
                            + ". A new reconciler will not carry them out, so these devices keep their configuration")
                    .orElse(null);
        }
        return status.name() + (isHalted ? " is halted, and" : status.paused() != null ? " is paused, and" : "")
                + " has "
                + Text.count(held, "target", "targets")
                + " waiting. This deletes its halts, pauses and waves: a new reconciler sends the"
                + " current values, including held ones, and skips the pending removals. You do not need --forget to change options";
    }

    /** Returns the arguments that create it again. */
    String command() {
        return "reconcile " + status.name() + " " + Arguments.quoted(status.pattern())
                + (status.branch().equals(StoreAddress.MAIN) ? "" : " --branch " + Arguments.quoted(status.branch()))
                + (status.options() == null ? "" : " " + status.options())
                + (status.notFetched() == null ? " -- COMMAND" : "");
    }
}
