package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * A walk over all parents that tells which of its starting points reach each commit. Paint runs from commits to their parents, in the order
 * of {@link Commits#NEWEST_FIRST}. All descendants of a commit are taken before it, so its paint is final by then, and it never comes up
 * again. The memory therefore depends only on the number of branches that run side by side. For a single use by one thread.
 *
 * @param <P> the paint
 */
final class PaintedWalk<P> {
    private final Commits commits;
    private final BinaryOperator<P> mix;
    private final CommitReadAhead readAhead;
    private final Shortcuts shortcuts;
    private final NavigableMap<CommitObject, P> waiting = new TreeMap<>(Commits.NEWEST_FIRST);
    private final Map<P, Integer> counts = new HashMap<>();

    /** Creates a walk in which a commit with two paints gets their mix. */
    PaintedWalk(Commits commits, BinaryOperator<P> mix) {
        this.commits = commits;
        this.mix = mix;
        this.readAhead = new CommitReadAhead(commits);
        this.shortcuts = commits.shortcuts();
    }

    void paint(CommitObject commit, P paint) {
        P before = waiting.get(commit);
        P after = before == null ? paint : mix.apply(before, paint);
        if (before != null) {
            counts.merge(before, -1, Integer::sum);
        }
        counts.merge(after, 1, Integer::sum);
        waiting.put(commit, after);
        readAhead.expect(commit);
    }

    /** Returns the commits that are painted and not taken yet. */
    Map<CommitObject, P> waiting() {
        return Collections.unmodifiableMap(waiting);
    }

    /** Returns the number of waiting commits with a paint. */
    int count(P paint) {
        return counts.getOrDefault(paint, 0);
    }

    /** Takes the newest waiting commit. */
    Map.Entry<CommitObject, P> take() {
        Map.Entry<CommitObject, P> newest = waiting.pollFirstEntry();
        counts.merge(newest.getValue(), -1, Integer::sum);
        return newest;
    }

    /** Paints the parents of the commit that was taken last. */
    void paintParents(CommitObject commit, P paint) {
        readAhead.parents(commits, commit).forEach(parent -> paint(parent, paint));
    }

    /** Does the same, but may pass over ancestors that no other paint can reach, because they are newer than all commits that have one. */
    void paintOnwards(CommitObject commit, P paint) {
        BlobId id = count(paint) == waiting.size()
                ? null
                : shortcuts.from(commit, () -> timeOfOther(paint), commits.cuts());
        CommitObject far = id == null ? null : commits.find(id);
        if (far != null && far.sequence() < commit.sequence()) {
            paint(far, paint);
        } else {
            paintParents(commit, paint);
        }
    }

    private long timeOfOther(P paint) {
        return waiting.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(paint))
                .findFirst()
                .orElseThrow()
                .getKey()
                .time();
    }
}
