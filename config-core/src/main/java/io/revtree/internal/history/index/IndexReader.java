package io.revtree.internal.history.index;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.store.BlobId;
import java.util.BitSet;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The queries of the index of history, on the state that it has at the first of them. Not thread-safe.
 *
 * <p>The index is entered only at a <i>boundary</i>: a commit at which a {@link Span} ends, which is every 256th. A caller at commit 1,000
 * therefore walks down to commit 768 itself, and asks there. A missing or damaged span rules no commit out.
 */
public final class IndexReader {
    private final Repository repository;
    private final SpanSizes sizes;
    private final Supplier<IndexTree> source;
    private @Nullable IndexTree index;

    IndexReader(Repository repository, SpanSizes sizes, Supplier<IndexTree> source) {
        this.repository = repository;
        this.sizes = sizes;
        this.source = source;
    }

    /** Returns whether a commit is a boundary, so that a search can begin there. */
    public boolean isBoundary(CommitObject commit) {
        return commit.sequence() > 0 && sizes.floor(commit.sequence()) == commit.sequence();
    }

    /** Returns the sequence of the nearest boundary below a commit; 0 if there is none. */
    public long boundaryBelow(CommitObject commit) {
        return sizes.floor(Math.max(0, commit.sequence() - 1));
    }

    /**
     * Begins a search for the commits that may have changed a path.
     *
     * @param from a boundary
     * @param hashes the result of {@link ChangedPathHashes#affecting}
     */
    public IndexSearch search(CommitObject from, int[] hashes) {
        return search(from, repository.commits().cuts(), span -> span.partsWith(hashes));
    }

    IndexSearch search(CommitObject from, HistoryCuts cuts, Function<Span, BitSet> matchingParts) {
        return new IndexSearch(index(), repository.context().reader(), sizes, cuts, smallestAt(from), matchingParts);
    }

    /**
     * Returns the id of the previous boundary, so that a search for rollbacks can skip to it. The result is null unless the commit is a
     * boundary, and the index proves that none of the skipped commits is a rollback.
     */
    public @Nullable BlobId skipIfNoRollbacks(CommitObject commit) {
        Span span = wholeSpan(commit);
        if (span == null || !span.hasTimes()) { // a span without times records no rollbacks either
            return null;
        }
        boolean mayHaveRollback =
                !span.partsWith(new int[] {ChangedPathHashes.ROLLBACK}).isEmpty();
        return mayHaveRollback ? null : span.commit(span.parts());
    }

    /**
     * Returns a test whether the ancestor with a sequence may have changed some paths. It takes the sequences above
     * {@link #boundaryBelow}, up to that of the commit.
     *
     * @param hashes gives the result of {@link ChangedPathHashes#affecting}, if the index can use it
     */
    public LongPredicate mayChange(CommitObject commit, Supplier<int[]> hashes) {
        Span span = wholeSpan(commit);
        if (span == null) {
            return sequence -> true;
        }
        BitSet parts = span.partsWith(hashes.get());
        return sequence -> parts.get((int) (commit.sequence() - sequence));
    }

    /** Returns the smallest span that ends at a commit; null if it is missing or damaged, or if a prune may have dropped a part. */
    private @Nullable Span wholeSpan(CommitObject commit) {
        if (!isBoundary(commit)
                || repository.commits().cuts().anyBetween(boundaryBelow(commit), commit.sequence() + 1)) {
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
