package io.revtree.internal.bridge;

/**
 * The targets of one reconciler that a change would make due: those whose nodes it changes, and those whose last calls have read a node
 * that it changes.
 *
 * @param targets the number of all these targets; a moved one counts once
 * @param added the number of new targets, without the moved ones
 * @param removed the number of removed targets, without the moved ones
 * @param moved the number of targets that are removed, and then added under another path
 * @param isPartial whether the numbers are limited to readable targets; this follows from the caller's rights alone
 * @param isUnknown whether the targets cannot be counted, as with damaged records; all numbers are then 0
 */
public record Reach(
        String reconciler, int targets, int added, int removed, int moved, boolean isPartial, boolean isUnknown) {

    /** Returns whether the change is known to make no target due, not even a hidden one. */
    public boolean isEmpty() {
        return targets == 0 && !isPartial && !isUnknown;
    }
}
