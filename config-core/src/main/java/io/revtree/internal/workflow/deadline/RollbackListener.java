package io.revtree.internal.workflow.deadline;

import io.revtree.internal.commit.graph.CommitObject;

/** Receiver of the commits that were rolled back, for other records that have to follow. */
@FunctionalInterface
public interface RollbackListener {
    /**
     * Reports a commit and the one that rolled it back. This is called at least once, in any process, before the history of both is
     * released. If it throws, it is called again.
     */
    void rolledBack(String branch, CommitObject commit, CommitObject rollback);
}
