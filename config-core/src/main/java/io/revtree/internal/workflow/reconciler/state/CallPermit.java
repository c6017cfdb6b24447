package io.revtree.internal.workflow.reconciler.state;

/** The answer of the waves to the question whether a target may be called, the weakest first. */
public enum CallPermit {
    HELD,
    /** It may be called beside the wave, while there is a seat. */
    SCARCE,
    /** It may be called beside the wave. */
    INVITED,
    ADMITTED,
    /** It may be called again in the wave. */
    CALLED,
    /** It needs neither a wave nor the window. */
    FREE,
    /** The same for the input of its last call, which the device has lost. */
    REPEATED;

    /** Returns whether the open wave waits for the target. */
    public boolean isAwaited() {
        return this == ADMITTED || this == CALLED;
    }

    public boolean isFree() {
        return this == FREE || this == REPEATED;
    }
}
