package io.revtree.internal.workflow.reconciler.plan;

/**
 * The permission to call a target beside the open wave, because no wave can wait for it: it is absent, or its failure is tolerated. Only a
 * call shows that such a device is back.
 *
 * <p>Suppose 50 switches are off, and their change has room for one more target. All 50 get {@link #NEEDS_SLOT} and share one
 * <em>retry slot</em>, so the first one that answers gets the change.
 */
public enum RetryPermit {
    NONE,
    NEEDS_SLOT,
    /** The wave sizes have room for all targets with these changes. */
    UNLIMITED
}
