package io.revtree.internal.workflow.reconciler.call;

/** The ways in which the call of an agent ends. */
public enum CallEnding {
    /** A failure that a server has found, such as a time-out. */
    UNREPORTED,
    APPLIED,
    /** A failure that is retried. */
    FAILED,
    /** A permanent failure. */
    REFUSED,
    /** A permanent failure that replaces any earlier ending of the same call. */
    FELL_BACK
}
