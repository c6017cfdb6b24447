package io.revtree.internal.workflow.reconciler.plan;

import java.util.List;

/**
 * The end of a trial that a target has not passed. It lasts until the target passes.
 *
 * @param changes those that its device may have received
 * @param wave the number of the last wave at that time
 */
public record Failure(Cause cause, Weight weight, List<Change> changes, long wave) {

    /** The reason for a failure or a halt. */
    public enum Cause {
        /** The trial has no verdict: the target changed meanwhile, or an admin stopped the roll-out. */
        INTERRUPTED,
        REFUSED,
        /** The time of the wave ended while the target was failing, drifted or silent. It may yet return. */
        LATE,
        CHECK,
        /** The device has not recovered from a value that the tree has withdrawn. Such a halt holds its places only for that author. */
        LOST
    }

    /** The consequence of a failure. */
    public enum Weight {
        /** No sound target gets the changes that this one has failed with and still carries. */
        SUSPECT,
        /** The same, but its own halt does not hold it. */
        CORRECTED,
        /** It holds nothing, and counts against the tolerance. */
        TOLERATED,
        /** It holds nothing, and does not count. */
        ACCEPTED
    }

    public boolean holdsNothing() {
        return weight == Weight.TOLERATED || weight == Weight.ACCEPTED;
    }

    Failure weighing(Weight other) {
        return new Failure(cause, other, changes, wave);
    }
}
