package io.revtree;

/**
 * An event for a listener: one commit, several commits at once, or a whole state to start from.
 * docs/reference/callbacks.md has the rules. Immutable.
 */
public sealed interface ConfigEvent permits Committed, Skipped, Resync {

    /**
     * Returns the commit up to which the listener knows the branch after this event. A later watch can continue from
     * it.
     *
     * @return the id of the commit
     */
    CommitId upTo();
}
