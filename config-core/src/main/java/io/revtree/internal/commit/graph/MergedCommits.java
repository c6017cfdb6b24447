package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The search for the commits that a merge would bring. It paints commits newest first, as {@link MergeBases} does. */
public final class MergedCommits {

    private MergedCommits() {}

    /** Passes on the commits that only {@code merged} descends from, newest first; returns false if a prune may have dropped some. */
    public static boolean forEach(Commits all, BlobId merged, BlobId into, Consumer<CommitObject> action) {
        HistoryCuts cuts = all.reloadCuts();
        Commits commits = all.by(cuts);
        CommitReadAhead readAhead = new CommitReadAhead(commits);
        NavigableMap<CommitObject, Boolean> isBrought = new TreeMap<>(Commits.NEWEST_FIRST);
        isBrought.put(commits.read(merged), true);
        isBrought.put(commits.read(into), false);
        while (isBrought.containsValue(true)) {
            Map.Entry<CommitObject, Boolean> newest = isBrought.pollFirstEntry();
            CommitObject commit = newest.getKey();
            if (newest.getValue()) {
                action.accept(commit);
                if (!cuts.parents(commit).equals(commit.parents())) {
                    return false;
                }
            }
            for (CommitObject parent : readAhead.parents(commits, commit)) {
                isBrought.merge(parent, newest.getValue(), Boolean::logicalAnd);
                readAhead.expect(parent);
            }
        }
        return true;
    }
}
