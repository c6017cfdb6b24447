package io.revtree.internal.history.index;

import io.revtree.CorruptObjectException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.Shortcuts;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.store.BlobId;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Searches in one state of the index of history. Not thread-safe. */
public final class IndexReader implements Shortcuts {
    private final Repository repository;
    private final SpanSizes sizes;
    private final Supplier<IndexTree> source;
    private @Nullable IndexTree index;

    /** The two ends of the last shortcut. The next one can begin where it ended, by a search from the same commit. */
    private @Nullable CommitObject shortcutStart;

    private @Nullable BlobId shortcutEnd;

    IndexReader(Repository repository, SpanSizes sizes, Supplier<IndexTree> source) {
        this.repository = repository;
        this.sizes = sizes;
        this.source = source;
    }

    /** Returns whether spans end at a commit, so that a search can begin there. */
    public boolean canBeginAt(CommitObject commit) {
        return commit.sequence() > 0 && sizes.floor(commit.sequence()) == commit.sequence();
    }

    /** Returns the greatest sequence below that of a commit at which a search can begin; 0 for none. */
    public long floorBelow(CommitObject commit) {
        return sizes.floor(Math.max(0, commit.sequence() - 1));
    }

    /**
     * Begins a search for the commits that may have changed a path.
     *
     * @param from a commit that {@link #canBeginAt} allows
     * @param hashes the result of {@link ChangedPathHashes#affecting}
     */
    public IndexSearch search(CommitObject from, int[] hashes) {
        return search(from, repository.commits().cuts(), span -> span.partsWith(hashes));
    }

    private IndexSearch search(CommitObject from, HistoryCuts cuts, Function<Span, BitSet> matchingParts) {
        return new IndexSearch(index(), repository.context().reader(), sizes, cuts, smallestAt(from), matchingParts);
    }

    @Override
    public @Nullable BlobId from(CommitObject commit, LongSupplier time, HistoryCuts cuts) {
        CommitObject start = canBeginAt(commit) ? commit : commit.id().equals(shortcutEnd) ? shortcutStart : null;
        // Behind a commit that was brought back, the cuts no longer show the ancestry that the spans have recorded.
        if (start == null || !cuts.broughtBack().isEmpty()) {
            return null;
        }
        long limit = time.getAsLong();
        shortcutStart = start;
        shortcutEnd = search(start, cuts, span -> span.partsReaching(limit)).firstOrEnd();
        return shortcutEnd;
    }

    /** Returns the id of the ancestor at {@link #floorBelow}, if no commit above it rolls another one back; null if that is not known. */
    public @Nullable BlobId floorWithoutRollbacks(CommitObject commit) {
        Span span = wholeSpan(commit);
        return span != null
                        && span.hasTimes()
                        && span.partsWith(new int[] {ChangedPathHashes.ROLLBACK})
                                .isEmpty()
                ? span.commit(span.parts())
                : null;
    }

    /**
     * Returns a test of the sequences above {@link #floorBelow} a commit: whether that ancestor may have changed some paths.
     *
     * @param hashes gives the result of {@link ChangedPathHashes#affecting}, if the index can use it
     */
    public LongPredicate mayChange(CommitObject commit, Supplier<int[]> hashes) {
        Span span = wholeSpan(commit);
        BitSet parts = span == null ? null : span.partsWith(hashes.get());
        return sequence -> parts == null || parts.get((int) (commit.sequence() - sequence));
    }

    /** Returns the smallest span that ends at a commit; null if it is missing or damaged, or if a prune may have dropped a part. */
    private @Nullable Span wholeSpan(CommitObject commit) {
        if (!canBeginAt(commit) || repository.commits().cuts().anyBetween(floorBelow(commit), commit.sequence() + 1)) {
            return null;
        }
        try {
            Span span = index().get(smallestAt(commit));
            return span != null && span.parts() == sizes.smallest() ? span : null;
        } catch (CorruptObjectException damage) {
            return null;
        }
    }

    private SpanName smallestAt(CommitObject commit) {
        return new SpanName(sizes.smallest(), commit.sequence(), commit.id());
    }

    private IndexTree index() {
        if (index == null) {
            index = source.get();
        }
        return index;
    }
}
