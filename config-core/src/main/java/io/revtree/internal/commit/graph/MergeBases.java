package io.revtree.internal.commit.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the merge bases of two commits: their common ancestors, over all parents, that no other common ancestor
 * descends from. There are several after criss-cross merges.
 *
 * <p>Both commits begin a {@link PaintedWalk}:
 *
 * <ol>
 *   <li>A commit with the paint of both sides is a common ancestor, and one of the merge bases. Its own ancestors are
 *       painted as lying behind a base, which no other paint changes.
 *   <li>Any further base must be painted by both sides and by nothing that lies behind a base. So the search ends when
 *       no such commit waits and one of the two sides has no commits left that it alone has painted.
 * </ol>
 *
 * So the search covers the commits that are newer than the oldest merge base or, if the two histories have separate beginnings, than
 * one of these. {@link Shortcuts} save it the periods in which only one side has commits.
 * Pruned history is bridged as {@link HistoryCuts} describes.
 *
 * <p>Source: Git's search for merge bases ({@code paint_down_to_common}). Git sorts by dates that may contradict the
 * parents, so it has to search further and to check its results.
 *
 * <p>For a single use by one thread.
 */
public final class MergeBases {

    /** Reachability of a queued commit, as far as it is known. */
    private enum Paint {
        OURS,
        THEIRS,
        BOTH,
        BEHIND;

        Paint and(Paint other) {
            if (this == other) {
                return this;
            }
            return this == BEHIND || other == BEHIND ? BEHIND : BOTH;
        }
    }

    private final PaintedWalk<Paint> walk;

    public MergeBases(Commits commits) {
        this.walk = new PaintedWalk<>(commits, Paint::and);
    }

    /** Returns the merge bases, newest first; none if no common ancestor is known. */
    public List<CommitObject> of(CommitObject ours, CommitObject theirs) {
        walk.paint(ours, Paint.OURS);
        walk.paint(theirs, Paint.THEIRS);
        List<CommitObject> bases = new ArrayList<>();
        while (walk.count(Paint.BOTH) > 0 || (walk.count(Paint.OURS) > 0 && walk.count(Paint.THEIRS) > 0)) {
            Map.Entry<CommitObject, Paint> newest = walk.take();
            Paint paint = newest.getValue();
            if (paint == Paint.BOTH) {
                bases.add(newest.getKey());
                paint = Paint.BEHIND;
            }
            walk.paintOnwards(newest.getKey(), paint);
        }
        return bases;
    }
}
