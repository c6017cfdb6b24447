package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;

/**
 * The record of a call with which a target has not passed. The target keeps it until it passes. Immutable.
 *
 * @param changes those that its device may have received
 * @param wave the number of the last wave when the call ended
 */
public record Failure(Cause cause, Handling handling, List<Change> changes, long wave) {

    /** The reason why the target has not passed. */
    public enum Cause {
        /** The call got no verdict, as when a commit changed the target during its soak. */
        INTERRUPTED,
        REFUSED,
        /** The target was still failing, drifted or silent when the planner stopped waiting for it. Its device may yet answer. */
        TIMED_OUT,
        CHECK_FAILED,
        /** The device has not recovered from a value that the tree has withdrawn; see {@link RecoveryHolds}. */
        UNRECOVERED
    }

    /** The consequence for other targets. */
    public enum Handling {
        /** No healthy target gets the changes that this one has failed with and still has pending. */
        BLOCKING,
        /** As {@link #BLOCKING}, but a commit has tried to mend this target, so its own halt does not hold it. */
        CORRECTED,
        /** The failure holds nobody, and counts against {@code --tolerate}. */
        TOLERATED,
        /** The failure holds nobody, and does not count. */
        ACCEPTED
    }

    public boolean holdsNobody() {
        return handling == Handling.TOLERATED || handling == Handling.ACCEPTED;
    }

    Failure with(Handling other) {
        return new Failure(cause, other, changes, wave);
    }

    Failure with(List<Change> other) {
        return new Failure(cause, handling, other, wave);
    }
}
