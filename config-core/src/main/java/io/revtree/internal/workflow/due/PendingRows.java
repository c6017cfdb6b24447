package io.revtree.internal.workflow.due;

import io.revtree.internal.workflow.rollout.Roster;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.PendingOrBuilder;

/** The questions and edits that need only the record of one pending target. */
public final class PendingRows {

    private PendingRows() {}

    /** Returns whether a move needs a call for a target, whatever its digests say. */
    public static boolean isInvolved(PendingOrBuilder row) {
        return row.getVacates() || !row.getMovedFrom().isEmpty();
    }

    /** Returns whether the stage of a target is up to date, whatever the head has. */
    public static boolean isOnlyQueued(Pending row) {
        return Roster.isQueued(row) && row.getStage().getExemptState().isEmpty() && !isInvolved(row);
    }

    /** Returns whether no brake holds a target. Its removal by any other commit than the one that rolls back is held as ever. */
    public static boolean isUrgent(Pending row) {
        return row.getTakeBack() > 0 && !row.getCountsAsRemoval();
    }

    /** Ends a backoff, and the wait after a permanent failure or drift. */
    public static Pending.Builder dueAtOnce(Pending.Builder pending) {
        if (pending.getDrifted()) {
            pending.clearError();
        }
        return pending.clearAttempts().clearNextTry().clearWaits().clearDrifted();
    }

    public static Pending.Builder setRemoved(Pending.Builder pending, boolean isRemoved) {
        return isRemoved == pending.getRemoved()
                ? pending
                : pending.setRemoved(isRemoved).setCountsAsRemoval(isRemoved);
    }
}
