package io.revtree.internal.history.watch;

import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Commits that lead from an older one to the newest head of a branch. For one thread. */
final class CommitRange {

    private final Repository repository;
    private final BranchHead newest;
    private final Map<BlobId, BranchHead> ownHeads;

    /**
     * Creates a range that ends at {@code newest}.
     *
     * @param ownHeads heads that this process committed, by the commit's id; they need not be read
     */
    CommitRange(Repository repository, BranchHead newest, Map<BlobId, BranchHead> ownHeads) {
        this.repository = repository;
        this.newest = newest;
        this.ownHeads = ownHeads;
    }

    /**
     * Returns the commits after this one, the newest last; null if the newest does not descend from it along first
     * parents.
     */
    @Nullable
    List<CommitObject> after(CommitObject older) {
        Deque<CommitObject> commits = new ArrayDeque<>();
        CommitObject at = newest.commit();
        while (at != null && at.sequence() > older.sequence()) {
            commits.addFirst(at);
            at = at.parents().isEmpty() ? null : commit(at.parents().get(0));
        }
        return at != null && at.id().equals(older.id()) ? List.copyOf(commits) : null;
    }

    private @Nullable CommitObject commit(BlobId id) {
        BranchHead head = ownHeads.get(id);
        return head == null ? repository.commits().find(id) : head.commit();
    }

    /** Returns whether the tree at a commit of this range is in memory, so that it need not be read. */
    boolean isInMemory(CommitObject commit) {
        return inMemory(commit) != null;
    }

    private @Nullable BranchHead inMemory(CommitObject commit) {
        return commit.id().equals(newest.commit().id()) ? newest : ownHeads.get(commit.id());
    }

    /** Returns the state of the tree at a commit of this range. */
    FeedEvent.State state(CommitObject commit) {
        BranchHead head = inMemory(commit);
        return new FeedEvent.State(commit, head == null ? repository.tree(commit) : head.tree());
    }
}
