package io.revtree.internal.history.index;

import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Search of the index for the commits of a kind, such as those that may have changed a path, from one commit down along first parents. It reads the spans of one
 * size with one batch, and looks only into those parts that match. It ends at the first commit of the tree, at a cut,
 * or where a span is missing or damaged. Not thread-safe.
 */
public final class IndexSearch {

    /** Number of commits that are proposed at once. Spans further back are not read yet. */
    private static final int BATCH = 256;

    /** A piece of the history that is still to be searched. */
    sealed interface Item permits SpanName, Candidate, End {}

    /**
     * A commit that may be of that kind.
     *
     * @param commit its id
     * @param parent the id of its first parent
     */
    public record Candidate(BlobId commit, BlobId parent) implements Item {}

    /** The commit from which the index says nothing. */
    private record End(BlobId commit) implements Item {}

    private final IndexTree index;
    private final ObjectReader reader;
    private final SpanSizes sizes;
    private final HistoryCuts cuts;
    private final SpanName first;
    private final Function<Span, BitSet> matchingParts;

    /** Newest first. The last item is an {@link End}, and no other. */
    private List<Item> items;

    IndexSearch(
            IndexTree index,
            ObjectReader reader,
            SpanSizes sizes,
            HistoryCuts cuts,
            SpanName first,
            Function<Span, BitSet> matchingParts) {
        this.index = index;
        this.reader = reader;
        this.sizes = sizes;
        this.cuts = cuts;
        this.first = first;
        this.matchingParts = matchingParts;
        this.items = List.of(first, new End(first.commit()));
    }

    /** Returns the next candidates, newest first; none once the search has ended. */
    public List<Candidate> next() {
        for (List<SpanName> spans = front(SpanName.class); !spans.isEmpty(); spans = front(SpanName.class)) {
            open(spans);
        }
        List<Candidate> candidates = front(Candidate.class);
        items = items.subList(candidates.size(), items.size());
        return candidates;
    }

    /** Returns the first candidate or, if there is none, the {@link #end}. */
    BlobId firstOrEnd() {
        for (int round = 0; items.get(0) instanceof SpanName newest; round++) {
            // The first span brings those of all older history, any of which may have the candidate. Below them, one
            // path leads to it.
            open(round == 1 ? front(SpanName.class) : List.of(newest));
        }
        return items.get(0) instanceof Candidate candidate ? candidate.commit() : end();
    }

    /** Returns the newest commit that the search has not covered, after {@link #next} has returned no candidates. */
    public BlobId end() {
        return ((End) items.get(0)).commit();
    }

    private <T> List<T> front(Class<T> kind) {
        return items.stream()
                .limit(BATCH)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** Replaces the first spans among the items by their parts. */
    private void open(List<SpanName> spans) {
        List<@Nullable List<Item>> opened = reader.together(spans, this::parts);
        List<Item> next = new ArrayList<>();
        int done = 0;
        for (Item item : items) {
            if (item instanceof SpanName span && done < spans.size()) {
                List<Item> parts = opened.get(done++);
                next.addAll(parts != null ? parts : partsAlone(span));
            } else {
                next.add(item);
            }
            if (!next.isEmpty() && next.get(next.size() - 1) instanceof End) {
                break;
            }
        }
        items = next;
    }

    private List<Item> partsAlone(SpanName name) {
        try {
            return parts(name);
        } catch (CorruptObjectException damage) {
            return List.of(new End(name.commit()));
        }
    }

    /** Returns the parts of a span that match or may have a cut. The first span also brings all older history. */
    private List<Item> parts(SpanName name) {
        List<Item> parts = new ArrayList<>();
        Span span = index.get(name);
        if (span == null) {
            return ending(parts, name.commit());
        }
        long size = sizes.partOf(name.size());
        BitSet matching = matchingParts.apply(span);
        for (int part = 0; part < name.size() / size; part++) {
            long sequence = name.sequence() - part * size;
            boolean mayBeCut = cuts.anyBetween(sequence - size, sequence + 1);
            if (part == span.parts() || (size == 1 && mayBeCut && isCut(span, part))) {
                return ending(parts, span.commit(part));
            } else if (size == 1 && matching.get(part)) {
                parts.add(new Candidate(span.commit(part), span.commit(part + 1)));
            } else if (size > 1 && (mayBeCut || matching.get(part))) {
                parts.add(new SpanName(size, sequence, span.commit(part)));
            }
        }
        return name.equals(first) ? withEarlier(parts, span) : parts;
    }

    /** Returns whether a prune has dropped the first parent of the commit that is a part. */
    private boolean isCut(Span span, int part) {
        HistoryCuts.Cut cut = cuts.at(span.commit(part));
        return cut != null && !span.commit(part + 1).equals(cut.line());
    }

    private List<Item> withEarlier(List<Item> parts, Span span) {
        List<Long> sequences = sizes.below(first.sequence());
        List<BlobId> ids = span.earlier();
        int known = Math.min(ids.size(), sequences.size());
        for (int i = 0; i < known - 1; i++) {
            parts.add(new SpanName(sizes.largestAt(sequences.get(i)), sequences.get(i), ids.get(i)));
        }
        return ending(parts, known == 0 ? span.commit(sizes.smallest()) : ids.get(known - 1));
    }

    private static List<Item> ending(List<Item> parts, BlobId commit) {
        parts.add(new End(commit));
        return parts;
    }
}
