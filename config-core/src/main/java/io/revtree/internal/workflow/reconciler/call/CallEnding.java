package io.revtree.internal.workflow.reconciler.call;

/** The ways in which the call of an agent ends. */
public enum CallEnding {
    /** The agent has sent no report, and a server has ended the call as failed, as at its time-out. */
    UNREPORTED,
    APPLIED,
    /** A failure that is retried. */
    FAILED,
    /** A permanent failure. */
    REFUSED,
    /** The agent has undone the call. That is a permanent failure, and replaces any earlier ending of the same call. */
    FELL_BACK
}
