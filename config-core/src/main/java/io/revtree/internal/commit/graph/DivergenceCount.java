package io.revtree.internal.commit.graph;

import io.revtree.Divergence;
import java.util.Map;

/** Count of the commits that only one of two commits descends from. For a single use by one thread. */
public final class DivergenceCount {

    /** The sides that reach a queued commit, as far as they are known. */
    private enum Paint {
        AHEAD,
        BEHIND,
        SHARED
    }

    private final Commits commits;
    private final PaintedWalk<Paint> walk;

    /** Creates a count in a history. */
    public DivergenceCount(Commits commits) {
        this.commits = commits;
        this.walk = new PaintedWalk<>(commits, (one, other) -> one == other ? one : Paint.SHARED);
    }

    /**
     * Counts how far a commit is ahead of a base and behind it.
     *
     * @param visitsMax the greatest number of commits to visit
     */
    public Divergence of(CommitObject revision, CommitObject base, int visitsMax) {
        walk.paint(revision, Paint.AHEAD);
        walk.paint(base, Paint.BEHIND);
        int ahead = 0;
        int behind = 0;
        for (int visits = 0; visits < visitsMax && walk.count(Paint.AHEAD) + walk.count(Paint.BEHIND) > 0; visits++) {
            Map.Entry<CommitObject, Paint> newest = walk.take();
            Paint paint = newest.getValue();
            ahead += paint == Paint.AHEAD ? 1 : 0;
            behind += paint == Paint.BEHIND ? 1 : 0;
            walk.paintParents(newest.getKey(), paint);
        }
        return new Divergence(ahead, behind, isExact(Paint.AHEAD, base), isExact(Paint.BEHIND, revision));
    }

    /** Returns whether a side has nothing left to count. Skip pointers find an old fork point in O(log n) reads. */
    private boolean isExact(Paint side, CommitObject other) {
        return walk.waiting().entrySet().stream()
                .filter(entry -> entry.getValue() == side)
                .allMatch(entry -> commits.isFirstParentAncestor(entry.getKey(), other));
    }
}
