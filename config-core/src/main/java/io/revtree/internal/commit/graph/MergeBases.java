package io.revtree.internal.commit.graph;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the merge bases of two commits: their common ancestors, over all parents, that no other common ancestor
 * descends from. There are several after criss-cross merges.
 *
 * <p>Both commits are painted, and paint runs down to their parents:
 *
 * <ol>
 *   <li>The newest painted commit is taken next, in the order of {@link Commits#NEWEST_FIRST}. All its descendants were
 *       taken before it, so its paint is final and it never comes up again. Only commits that are painted and not taken
 *       yet are kept.
 *   <li>A commit with the paint of both sides is a common ancestor, and one of the merge bases. Its own ancestors are
 *       painted as lying behind a base, which no other paint changes.
 *   <li>Any further base must be painted by both sides and by nothing that lies behind a base. So the search ends when
 *       no such commit waits and one of the two sides has no commits left that it alone has painted.
 * </ol>
 *
 * So the cost depends on the number of commits that are newer than the oldest merge base or, if the two histories have
 * separate beginnings, than one of these. The memory depends on the number of branches that run side by side there.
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

    private final Commits commits;
    private final CommitReadAhead readAhead;
    private final NavigableMap<CommitObject, Paint> waiting = new TreeMap<>(Commits.NEWEST_FIRST);
    private final Map<Paint, Integer> counts = new EnumMap<>(Paint.class);

    public MergeBases(Commits commits) {
        this.commits = commits;
        this.readAhead = new CommitReadAhead(commits);
    }

    /** Returns the merge bases, newest first; none if no common ancestor is known. */
    public List<CommitObject> of(CommitObject ours, CommitObject theirs) {
        paint(ours, Paint.OURS);
        paint(theirs, Paint.THEIRS);
        List<CommitObject> bases = new ArrayList<>();
        while (count(Paint.BOTH) > 0 || (count(Paint.OURS) > 0 && count(Paint.THEIRS) > 0)) {
            Map.Entry<CommitObject, Paint> newest = waiting.pollFirstEntry();
            CommitObject commit = newest.getKey();
            Paint paint = newest.getValue();
            counts.merge(paint, -1, Integer::sum);
            if (paint == Paint.BOTH) {
                bases.add(commit);
                paint = Paint.BEHIND;
            }
            for (CommitObject parent : readAhead.parents(commits, commit)) {
                paint(parent, paint);
            }
        }
        return bases;
    }

    private void paint(CommitObject commit, Paint paint) {
        Paint before = waiting.get(commit);
        Paint after = before == null ? paint : before.and(paint);
        if (before != null) {
            counts.merge(before, -1, Integer::sum);
        }
        counts.merge(after, 1, Integer::sum);
        waiting.put(commit, after);
        readAhead.expect(commit);
    }

    private int count(Paint paint) {
        return counts.getOrDefault(paint, 0);
    }
}
