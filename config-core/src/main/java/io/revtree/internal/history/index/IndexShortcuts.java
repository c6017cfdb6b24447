package io.revtree.internal.history.index;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.Shortcuts;
import io.revtree.store.BlobId;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Shortcuts} that the index of history offers. Each leads to the newest first-parent ancestor that is, or may have merged, a
 * commit not later than a given time. For one walk by one thread.
 */
final class IndexShortcuts implements Shortcuts {
    private final IndexReader index;

    /** The boundary at which the last search began, and the commit that it found. */
    private @Nullable CommitObject lastStart;

    private @Nullable BlobId lastEnd;

    IndexShortcuts(IndexReader index) {
        this.index = index;
    }

    @Override
    public @Nullable BlobId from(CommitObject commit, LongSupplier time, HistoryCuts cuts) {
        CommitObject start = searchStart(commit);
        // Behind a commit that was brought back, the cuts no longer show the ancestry that the spans have recorded.
        if (start == null || !cuts.broughtBack().isEmpty()) {
            return null;
        }
        long limit = time.getAsLong();
        lastStart = start;
        lastEnd = index.search(start, cuts, span -> span.partsReaching(limit)).firstOrEnd();
        return lastEnd;
    }

    /** Returns the boundary for a search; null if there is none. A walk goes on from the end of its last shortcut by the same boundary. */
    private @Nullable CommitObject searchStart(CommitObject commit) {
        if (index.isBoundary(commit)) {
            return commit;
        }
        return commit.id().equals(lastEnd) ? lastStart : null;
    }
}
