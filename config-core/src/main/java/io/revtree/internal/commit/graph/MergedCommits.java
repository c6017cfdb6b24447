package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The search for the commits that merges bring. */
public final class MergedCommits {

    /** Bounds the search for times, on which a commit may wait. */
    private static final int VISITS_MAX = 10_000;

    private MergedCommits() {}

    /** Passes on the commits that only {@code merged} descends from, newest first; returns false if a prune may have dropped some. */
    public static boolean forEach(Commits all, BlobId merged, BlobId into, Consumer<CommitObject> action) {
        HistoryCuts cuts = all.reloadCuts();
        Commits commits = all.by(cuts);
        PaintedWalk<Boolean> isBrought = new PaintedWalk<>(commits, Boolean::logicalAnd);
        isBrought.paint(commits.read(merged), true);
        isBrought.paint(commits.read(into), false);
        while (isBrought.count(true) > 0) {
            Map.Entry<CommitObject, Boolean> newest = isBrought.take();
            CommitObject commit = newest.getKey();
            if (!newest.getValue()) {
                isBrought.paintOnwards(commit, false);
                continue;
            }
            action.accept(commit);
            if (!cuts.parents(commit).equals(commit.parents())) {
                return false;
            }
            isBrought.paintParents(commit, true);
        }
        return true;
    }

    /**
     * Returns, for each commit of a line but the last, the oldest time among itself and the commits that it has merged;
     * {@link Long#MIN_VALUE} where that is not known.
     *
     * @param line consecutive commits along first parents, newest first
     */
    public static long[] oldestTimes(Commits commits, List<CommitObject> line) {
        // The paint is the position of the oldest commit of the line that reaches a commit.
        PaintedWalk<Integer> walk = new PaintedWalk<>(commits, Math::max);
        int last = line.size() - 1;
        long[] times = new long[line.size()];
        for (int i = 0; i <= last; i++) {
            walk.paint(line.get(i), i);
            times[i] = line.get(i).time();
        }
        for (int visits = 0;
                visits < VISITS_MAX && walk.count(last) < walk.waiting().size();
                visits++) {
            Map.Entry<CommitObject, Integer> newest = walk.take();
            CommitObject commit = newest.getKey();
            int position = newest.getValue();
            if (position == last) {
                walk.paintOnwards(commit, position);
            } else {
                walk.paintParents(commit, position);
                times[position] = commits.cuts().at(commit.id()) == null
                        ? Math.min(times[position], commit.time())
                        : Long.MIN_VALUE;
            }
        }
        walk.waiting().values().forEach(position -> times[position] = Long.MIN_VALUE);
        return Arrays.copyOf(times, last);
    }
}
