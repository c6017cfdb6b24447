package io.revtree.status;

import io.revtree.CommitId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one commit towards the targets of a reconciler. For a caller who reads a part of the tree, the numbers include the hidden
 * targets that wait for this commit, or for a change in that part.
 *
 * @param commit the commit
 * @param isOnBranch whether the reconciler's branch contains the commit; if not, all numbers are 0
 * @param targets the number of all targets
 * @param waiting the number of targets that need a call for this commit or an earlier one, or are {@linkplain Rollouts#unproved unproved}
 * @param failing the number of waiting targets whose last call failed
 * @param takenBackBy the rollback commit of a commit with a {@link Deadline}; null if the newest 10,000 commits of the branch have none
 * @param halted the number of its own targets that have caused a halt, or that one holds, or that are held for their agent's unknown call
 * @param stragglers the first five of its own waiting targets that are absent or failing; none if several commits were asked for
 * @param excused the first five absent targets that do not count as waiting; none if several commits were asked for
 */
public record Arrival(
        CommitId commit,
        boolean isOnBranch,
        long targets,
        long waiting,
        long failing,
        @Nullable CommitId takenBackBy,
        long halted,
        List<String> stragglers,
        List<String> excused) {

    /**
     * Returns whether every target has been applied from this commit or a later one, or needs no call for it. The arrival of a
     * commit that was rolled back is never complete, because the later commits lack its change.
     *
     * @return true if no target is waiting, and the commit was not rolled back
     */
    public boolean isComplete() {
        return isOnBranch && waiting == 0 && takenBackBy == null;
    }
}
