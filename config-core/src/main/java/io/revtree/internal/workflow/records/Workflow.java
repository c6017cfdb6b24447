package io.revtree.internal.workflow.records;

import io.revtree.internal.commit.branch.WorkflowGuard;
import io.revtree.internal.commit.graph.CommitObject;

/**
 * A capability with records in side branches, which must follow some events of the users' branches. Only the process that causes an
 * event reports it, to one workflow after the other; an exception ends that round. Each method must be safe to repeat.
 */
public interface Workflow extends WorkflowGuard {
    /** Reads the commits that a prune may drop, and releases those that the records no longer need. An exception stops the prune. */
    void beforePrune();

    /**
     * Removes the values that a new schema has made secret or sealed anew. Its commit has landed, so a failure is only logged. The call
     * is lost if the process dies first.
     */
    default void schemaChanged(String branch, CommitObject head) {}

    /**
     * Follows the rollback of a commit. This is called at least once, while both commits and their parents are kept. If it throws, it
     * is called again.
     */
    default void rolledBack(String branch, CommitObject target, CommitObject rollback) {}
}
