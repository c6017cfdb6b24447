package io.revtree.status;

import io.revtree.CommitId;

/**
 * The progress of one commit towards the targets of a reconciler.
 *
 * @param commit the commit
 * @param isOnBranch whether the reconciler's branch contains the commit; if not, all numbers are 0
 * @param targets the number of all targets
 * @param waiting the number of targets that need a call for this commit or an earlier one
 * @param failing the number of waiting targets whose last call failed
 */
public record Arrival(CommitId commit, boolean isOnBranch, long targets, long waiting, long failing) {

    /**
     * Returns whether every target has been applied from this commit or a later one, or needs no call for it.
     *
     * @return true if no target is waiting
     */
    public boolean isComplete() {
        return isOnBranch && waiting == 0;
    }
}
