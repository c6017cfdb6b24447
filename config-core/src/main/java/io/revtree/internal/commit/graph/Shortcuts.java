package io.revtree.internal.commit.graph;

import io.revtree.store.BlobId;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Shortcuts along first parents, with which a search for old commits passes over newer history. For one walk by one thread. */
public interface Shortcuts {
    /** No shortcuts, for a history without an index. */
    Shortcuts NONE = (commit, time, cuts) -> null;

    /**
     * Returns the id of a first-parent ancestor that has all those ancestors of a commit which are not later than a time; null if none is
     * known. The caller ignores a result that is missing from the store, or whose sequence is not below that of the commit.
     *
     * @param time asked only where a shortcut can begin
     * @param cuts the cuts of the walk, none of which lies on the way to the result
     */
    @Nullable
    BlobId from(CommitObject commit, LongSupplier time, HistoryCuts cuts);
}
