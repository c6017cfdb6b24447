package io.revtree.internal.commit.graph;

import io.revtree.Divergence;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Count of the commits that only one of two commits descends from. Paint runs from both to their parents, newest commit first,
 * as in {@link MergeBases}, so the paint of a commit is final when it is counted. For a single use by one thread.
 */
public final class DivergenceCount {

    /** The sides that reach a queued commit, as far as they are known. */
    private enum Paint {
        AHEAD,
        BEHIND,
        SHARED
    }

    private final Commits commits;
    private final CommitReadAhead readAhead;
    private final NavigableMap<CommitObject, Paint> waiting = new TreeMap<>(Commits.NEWEST_FIRST);

    /** Creates a count in a history. */
    public DivergenceCount(Commits commits) {
        this.commits = commits;
        this.readAhead = new CommitReadAhead(commits);
    }

    /**
     * Counts how far a commit is ahead of a base and behind it.
     *
     * @param visitsMax the greatest number of commits to visit
     */
    public Divergence of(CommitObject revision, CommitObject base, int visitsMax) {
        paint(revision, Paint.AHEAD);
        paint(base, Paint.BEHIND);
        int ahead = 0;
        int behind = 0;
        for (int visits = 0; visits < visitsMax && (waits(Paint.AHEAD) || waits(Paint.BEHIND)); visits++) {
            Map.Entry<CommitObject, Paint> newest = waiting.pollFirstEntry();
            Paint paint = newest.getValue();
            ahead += paint == Paint.AHEAD ? 1 : 0;
            behind += paint == Paint.BEHIND ? 1 : 0;
            readAhead.parents(commits, newest.getKey()).forEach(parent -> paint(parent, paint));
        }
        return new Divergence(ahead, behind, isExact(Paint.AHEAD, base), isExact(Paint.BEHIND, revision));
    }

    /** Returns whether a side has nothing left to count. Skip pointers find an old fork point in O(log n) reads. */
    private boolean isExact(Paint side, CommitObject other) {
        return waiting.entrySet().stream()
                .filter(entry -> entry.getValue() == side)
                .allMatch(entry -> commits.isFirstParentAncestor(entry.getKey(), other));
    }

    private boolean waits(Paint paint) {
        return waiting.containsValue(paint);
    }

    private void paint(CommitObject commit, Paint paint) {
        waiting.merge(commit, paint, (one, other) -> one == other ? one : Paint.SHARED);
        readAhead.expect(commit);
    }
}
