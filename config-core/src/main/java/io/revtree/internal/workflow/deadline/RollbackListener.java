package io.revtree.internal.workflow.deadline;

import io.revtree.internal.commit.graph.CommitObject;

/** Receiver of the commits that were taken back, for other records that have to follow. */
@FunctionalInterface
public interface RollbackListener {
    /**
     * Reports a commit and the one that took it back. This is called at least once, in any process, before the history of both is
     * released. If it throws, it is called again.
     */
    void takenBack(String branch, CommitObject commit, CommitObject wayBack);
}
