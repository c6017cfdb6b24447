package io.revtree.internal.workflow.reconciler.state;

/** The answer of the waves to the question whether a target may be called, the weakest first. */
public enum CallPermit {
    HELD,
    /** It is absent or has failed, and may be retried beside the wave while there is a retry slot. */
    RETRY_WITH_SLOT,
    /** The same, without needing a slot. */
    RETRY,
    /** It is in the open wave, and has not been called there. */
    ADMITTED,
    /** It is in the open wave, and may be called again. */
    CALLED,
    /** It needs neither a wave nor the window. */
    FREE,
    /** The same, but only for the input of its last call, which the device has lost. */
    REPEATED;

    /** Returns whether the open wave waits for the target. */
    public boolean isAwaited() {
        return this == ADMITTED || this == CALLED;
    }

    public boolean isFree() {
        return this == FREE || this == REPEATED;
    }
}
