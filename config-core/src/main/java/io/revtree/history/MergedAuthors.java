package io.revtree.history;

import io.revtree.store.BlobId;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The search for the authors of the commits that a merge would bring. It paints commits newest first, as {@link MergeBases} does. */
public final class MergedAuthors {

    private MergedAuthors() {}

    /** Returns the authors of the commits that only {@code merged} descends from; null if a prune may have dropped some of these. */
    public static @Nullable Set<String> of(Commits all, BlobId merged, BlobId into) {
        HistoryCuts cuts = all.reloadCuts();
        Commits commits = all.by(cuts);
        CommitReadAhead readAhead = new CommitReadAhead(commits);
        NavigableMap<CommitObject, Boolean> isBrought = new TreeMap<>(Commits.NEWEST_FIRST);
        isBrought.put(commits.read(merged), true);
        isBrought.put(commits.read(into), false);
        Set<String> authors = new HashSet<>();
        while (isBrought.containsValue(true)) {
            Map.Entry<CommitObject, Boolean> newest = isBrought.pollFirstEntry();
            CommitObject commit = newest.getKey();
            if (newest.getValue()) {
                if (!cuts.parents(commit).equals(commit.parents())) {
                    return null;
                }
                authors.add(commit.author());
            }
            for (CommitObject parent : readAhead.parents(commits, commit)) {
                isBrought.merge(parent, newest.getValue(), Boolean::logicalAnd);
                readAhead.expect(parent);
            }
        }
        return authors;
    }
}
