package io.revtree.internal.workflow.reconciler.call;

/** The request of an agent that the servers must record at once. They record other requests only once a minute. */
public enum AwaitedRequest {
    NOTHING,
    /** Any recent request, because the target counts as absent. */
    ANY_REQUEST,
    /** A request that begins from now on, because a wave wants to know that the host has survived its call. */
    NEW_REQUEST
}
