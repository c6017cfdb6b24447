package io.revtree.internal.workflow.reconciler.state;

/**
 * The answer of the waves to the question whether a due target may be called. The constants up to {@link #FREE} are ordered from the weakest
 * to the strongest. Only the last two also hold outside of the hours of {@code --window}.
 */
public enum CallPermit {
    /** The target waits for its wave. */
    HELD,
    /**
     * The target is absent or has failed, so no wave waits for it. It may be called anyway, but shares a limited number of such calls, the
     * roll-out's retry slots, with others like it.
     */
    RETRY_WITH_SLOT,
    /** As {@link #RETRY_WITH_SLOT}, but the wave sizes have room for all such targets. */
    RETRY,
    /** The target is in the open wave, and has not been called there. */
    ADMITTED,
    /** The target is in the open wave, and may be called again, as after a failure. */
    CALLED,
    /** The target needs no wave, as after a revert or an admin's {@code now}. */
    FREE,
    /**
     * The target was applied, but its device may have lost that state, as by the removal of another path with the same address. It needs no
     * wave to get the same input again. The permit lapses if a commit changes that input.
     */
    REPEATED;

    /** Returns whether the open wave waits for the target. */
    public boolean isAwaited() {
        return this == ADMITTED || this == CALLED;
    }

    public boolean isFree() {
        return this == FREE || this == REPEATED;
    }
}
