package io.revtree.internal.history.index;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.branch.SideBranch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds the spans that the index lacks for the first-parent history of a commit, newest first. The same steps index the latest commits,
 * catch up after other writers, and build a whole index; only the budget differs. For a single use by one thread.
 */
final class IndexUpdate {

    /** The budget of an update that completes the index. Only such an update replaces spans that lack times. */
    static final long COMPLETE = Long.MAX_VALUE;

    /** New spans are committed when they take this much memory. */
    private static final long UNWRITTEN_BYTES_MAX = 1 << 20;

    private final Repository repository;
    private final SideBranch<Tree> branch;
    private final SpanSizes sizes;
    private final RecentChanges recent;
    private final boolean renews;
    private final Map<SpanName, Span> unwritten = new HashMap<>();

    /** The ids of first-parent ancestors by their sequence, as far as they were met. */
    private final NavigableMap<Long, BlobId> line = new TreeMap<>();

    private IndexTree index;
    private long unwrittenBytes;
    private long budget;

    /** @param budget the number of smallest spans that may be made; an interrupt spends it */
    IndexUpdate(
            Repository repository,
            SideBranch<Tree> branch,
            IndexTree index,
            SpanSizes sizes,
            RecentChanges recent,
            long budget) {
        this.repository = repository;
        this.branch = branch;
        this.index = index;
        this.sizes = sizes;
        this.recent = recent;
        this.budget = budget;
        this.renews = budget == COMPLETE;
    }

    /**
     * Indexes the history of a commit.
     *
     * @return the index afterwards
     * @throws CorruptObjectException if the index is damaged
     */
    IndexTree run(CommitObject newest) {
        line.put(newest.sequence(), newest.id());
        long top = sizes.floor(newest.sequence());
        BlobId commit = top == 0 ? null : ancestor(top);
        Span first = commit == null ? null : span(new SpanName(sizes.smallest(), top, commit));
        if (first != null) {
            for (SpanName absent : absent(earlier(top, first))) {
                if (span(absent) == null) {
                    break;
                }
            }
        }
        write();
        return index;
    }

    /** Returns the spans that cover the history below a smallest span, and learns their commits. */
    private List<SpanName> earlier(long top, Span span) {
        List<Long> sequences = sizes.below(top);
        List<BlobId> ids = span.earlier();
        List<SpanName> names = new ArrayList<>();
        for (int i = 0; i < Math.min(ids.size(), sequences.size()); i++) {
            long sequence = sequences.get(i);
            line.put(sequence, ids.get(i));
            if (i + 1 < ids.size()) {
                names.add(new SpanName(sizes.largestAt(sequence), sequence, ids.get(i)));
            }
        }
        return names;
    }

    private List<SpanName> absent(List<SpanName> names) {
        List<@Nullable Boolean> present = together(names, name -> renews ? stored(name) != null : index.contains(name));
        List<SpanName> absent = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            if (!Boolean.TRUE.equals(present.get(i))) {
                absent.add(names.get(i));
            }
        }
        return absent;
    }

    /** Returns a span, which is made if the index lacks it; null if the budget is spent, or if its commits are gone. */
    private @Nullable Span span(SpanName name) {
        Span known = find(name);
        if (Thread.currentThread().isInterrupted()) {
            budget = 0;
        }
        if (known != null || budget == 0) {
            return known;
        }
        Span made = name.size() == sizes.smallest() ? ofCommits(name) : ofSpans(name);
        if (made != null) {
            unwritten.put(name, made);
            unwrittenBytes += made.message().getSerializedSize();
        }
        if (unwrittenBytes > UNWRITTEN_BYTES_MAX) {
            write();
        }
        return made;
    }

    private @Nullable Span find(SpanName name) {
        Span made = unwritten.get(name);
        return made != null ? made : stored(name);
    }

    private @Nullable Span stored(SpanName name) {
        Span span = index.get(name);
        return span != null && renews && !span.hasTimes() ? null : span;
    }

    /** Returns whether an older span's commit was collected. The cache may still have it, and would let its history be indexed in vain. */
    private boolean isCollected(SpanName name) {
        return name.sequence() < sizes.floor(line.lastKey())
                && repository.store().readBlobs(List.of(name.commit())).isEmpty();
    }

    private @Nullable Span ofCommits(SpanName name) {
        if (isCollected(name)) {
            return null;
        }
        CommitChanges changes;
        try {
            changes = CommitChanges.of(name, repository, recent);
        } catch (CorruptObjectException | PrunedRevisionException gone) {
            return null;
        }
        budget--;
        long bottom = name.sequence() - name.size();
        if (changes.each().size() == name.size()) {
            BlobId below = changes.commits().get(sizes.smallest());
            line.put(bottom, below);
            // The span before names nearly all ancestors that this one names, which saves the search for them.
            Span before = bottom == 0 ? null : find(new SpanName(name.size(), bottom, below));
            if (before != null) {
                var _ = earlier(bottom, before);
            }
        }
        return Span.of(
                name,
                changes.commits(),
                changes.places(),
                changes.times(repository.commits()),
                ancestors(sizes.below(name.sequence())));
    }

    private @Nullable Span ofSpans(SpanName name) {
        Span smallest = span(new SpanName(sizes.smallest(), name.sequence(), name.commit()));
        if (smallest == null) {
            return null;
        }
        var _ = earlier(name.sequence(), smallest);
        long size = sizes.partOf(name.size());
        List<Long> sequences = new ArrayList<>();
        for (int part = 0; part <= sizes.parts(); part++) {
            sequences.add(name.sequence() - part * size);
        }
        List<BlobId> commits = ancestors(sequences);
        List<SpanName> parts = new ArrayList<>();
        for (int part = 0; part + 1 < commits.size(); part++) {
            parts.add(new SpanName(size, sequences.get(part), commits.get(part)));
        }
        List<@Nullable Optional<Span>> stored = together(parts, part -> Optional.ofNullable(stored(part)));
        List<Long> times = new ArrayList<>();
        List<int[]> hashes = new ArrayList<>();
        for (int part = 0; part < parts.size(); part++) {
            Optional<Span> read = stored.get(part);
            Span span = read != null && read.isPresent() ? read.get() : span(parts.get(part));
            if (span == null && budget == 0) {
                return null;
            }
            if (span == null || span.parts() < size / sizes.partOf(size)) {
                break; // history was pruned within this part
            }
            hashes.add(span.hashes());
            if (span.hasTimes()) {
                times.add(span.oldestTime());
            }
        }
        return Span.of(
                name,
                commits.subList(0, hashes.size() + 1),
                hashes,
                times.size() == hashes.size() ? times : List.of(),
                List.of());
    }

    /** Returns the ancestors at descending sequences, up to the first one that is gone. */
    private List<BlobId> ancestors(List<Long> sequences) {
        List<BlobId> ids = new ArrayList<>();
        for (long sequence : sequences) {
            BlobId id = ancestor(sequence);
            if (id == null) {
                break;
            }
            ids.add(id);
        }
        return ids;
    }

    private @Nullable BlobId ancestor(long sequence) {
        Map.Entry<Long, BlobId> nearest = Objects.requireNonNull(line.ceilingEntry(sequence));
        if (nearest.getKey() == sequence) {
            return nearest.getValue();
        }
        try {
            Commits commits = repository.commits();
            BlobId id =
                    commits.ancestor(commits.read(nearest.getValue()), sequence).id();
            line.put(sequence, id);
            return id;
        } catch (CorruptObjectException | PrunedRevisionException gone) {
            return null;
        }
    }

    private <R> List<@Nullable R> together(List<SpanName> names, Function<SpanName, R> read) {
        return repository.context().reader().together(names, read);
    }

    private void write() {
        if (!unwritten.isEmpty()) {
            index = new IndexTree(branch.commit(tree -> IndexTree.with(tree, unwritten.values())));
            unwritten.clear();
            unwrittenBytes = 0;
        }
    }
}
