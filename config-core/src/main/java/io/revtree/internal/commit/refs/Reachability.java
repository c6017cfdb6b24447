package io.revtree.internal.commit.refs;

/** Tells whether a commit is reachable from the refs. */
enum Reachability {
    /** No valid ref leads to it; a pending one may. */
    NONE,

    /**
     * Only the grace of a prune leads to it, or a commit that was brought back from such a grace. It can be read, but
     * the cuts do not show which ancestors it shares with other commits.
     */
    DROPPED,

    /** A branch, a tag, a pin or the grace of a deleted ref leads to it, in the history that the cuts leave. */
    KEPT
}
