package io.revtree.internal.workflow.reconciler.call;

/** The sign of an agent's life that the servers must record at once, instead of once a minute. */
public enum AwaitedRequest {
    NOTHING,
    /** Its target counts as absent. */
    ANY_REQUEST,
    /** A wave wants to know that it has survived its call. */
    NEW_REQUEST
}
