package io.revtree.internal.workflow.reconciler.device;

import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;

/** The test of whether a due target may be called at one moment, by its permit, the window and its moves. Thread-safe. */
public record CallGate(LedgerRecords records, WaveClock clock) {

    /** Returns whether a call may begin unless the reconciler is paused, or has no free slot. */
    public boolean allows(TargetState target) {
        return !target.isStuck() && !isHeld(target) && !PendingMoves.waitsForRemoval(records, target);
    }

    /** Returns whether the waves or the window keep a target from a call that it needs. */
    public boolean isHeld(TargetState target) {
        if (!records.hasWaves()
                || target.isApplied()
                || target.isRunning()
                || target.isStuck()
                || target.permit().isFree()
                || isInMidMove(target)) {
            return false;
        }
        return target.permit() == CallPermit.HELD
                || (target.permit() == CallPermit.RETRY_WITH_SLOT
                        && !records.rollouts().hasRetrySlot())
                || !clock.isWindowOpen();
    }

    /**
     * Returns whether a move has begun, so that no wave or window may leave its device half moved. That ends if a call has failed and a commit
     * has then changed the target, since that change needs a wave.
     */
    private boolean isInMidMove(TargetState target) {
        boolean isSourceRemoved = !target.move().from().isEmpty() && !PendingMoves.hasSource(records, target);
        boolean hasBeenTried = target.trouble().attempts() > 0;
        return !target.trouble().isAbsence()
                && (isSourceRemoved
                        ? hasBeenTried || !target.hasError()
                        : hasBeenTried && !target.move().to().isEmpty());
    }
}
