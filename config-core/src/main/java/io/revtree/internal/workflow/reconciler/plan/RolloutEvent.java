package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** A fact about one target that may change its {@link WaveStage}. {@link StageTransitions} has the consequences. */
public sealed interface RolloutEvent {

    /** The events that the {@link Planner} takes from outside. It raises the others itself. */
    sealed interface External extends RolloutEvent {}

    /** The news of a target's call or of its device. */
    enum OfDevice implements External {
        /** A call with the pending changes begins. */
        CALL_BEGAN,
        CALL_SUCCEEDED,
        /** The call has failed permanently. */
        CALL_REFUSED,
        /** The call has not reached the device. */
        CALL_UNREACHED,
        /** The device lacks the wanted input, and no call is running. */
        NEEDS_CALL,
        /** The device has the wanted input, so no call will follow. */
        UP_TO_DATE,
        PROBE_ANSWERED,
        /** The agent has undone its last call, even if that has passed. */
        FELL_BACK
    }

    /** The requests of an admin. */
    enum OfAdmin implements External {
        /** The target may have its pending changes without a wave. */
        FREED,
        /** The device is gone. Its halts stay. */
        GIVEN_UP
    }

    /**
     * The tree gives the target these pending changes; none if it wants its passed input again.
     *
     * @param isCorrection whether a new one is from a commit that has edited only failed targets
     */
    record Changed(PendingChanges pending, boolean isCorrection) implements External {}

    /**
     * The presence of the target is known.
     *
     * @param isFailing whether a call with its wanted input has failed, so that only a success counts as its return
     */
    record PresenceKnown(Presence presence, boolean isFailing) implements External {}

    /** The reads of a call have shown that it has also sent the pending changes with these ids. */
    record AlsoSent(Set<Long> ids) implements External {}

    /** The target has failed outside of all waves, or in a wave of release 0.4. */
    record FailedEarlier(Failure.Cause cause, Failure.Handling handling, Predicate<Change> wasSent)
            implements External {}

    /** The decisions of the planner about a target. */
    enum OfWave implements RolloutEvent {
        ADMITTED,
        PROBE_REQUESTED,
        /** The time of the wave is over. */
        TIMED_OUT,
        PASSED,
        CHECK_FAILED,
        /** An admin counts the wave as passed. */
        SKIPPED,
        /** The target loses its admission or its permit, and its call gets no verdict. */
        INTERRUPTED,
        /** The target is absent after an interrupted call, which may have cut it off. */
        FELL_SILENT,
        /** The target has not recovered from its withdrawn changes. */
        UNRECOVERED,
        /** Its withdrawn changes concern no other target. */
        WITHDRAWAL_SETTLED
    }

    record RetryPermitted(RetryPermit permit) implements RolloutEvent {}

    /** The failure of the target has caused a halt. */
    record Halted(boolean isCorrected) implements RolloutEvent {}

    /** The changes of the target get other roll-outs or commits, and {@code since} replaces {@link PendingChanges#since}. */
    record Renumbered(Function<List<Change>, List<Change>> edit, long since) implements RolloutEvent {}
}
