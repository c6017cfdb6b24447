package io.revtree.internal.commit.graph;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.object.ObjectDecoder;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Places where history was cut by a prune. Each commit that lost a parent gets replacements for its parents: the
 * nearest ancestors that are kept. With these, the kept commits are a history of their own, in which every commit still
 * descends from the same kept ancestors. Immutable; see docs/format.md, 2.8.
 *
 * <p>Source: Git's grafts and its file {@code shallow}, which has no ancestors behind the cut.
 */
public final class HistoryCuts {

    /** History without a cut. */
    public static final HistoryCuts NONE = new HistoryCuts(List.of());

    /** Decodes stored objects into cuts. */
    public static final ObjectDecoder<HistoryCuts> DECODER = new Decoder();

    /**
     * Replacement for the parents of one commit.
     *
     * @param commit the commit whose parents are replaced
     * @param sequence the sequence of that commit
     * @param line the nearest kept first-parent ancestor; null if there is none
     * @param others the other nearest kept ancestors
     * @param broughtBack whether this commit, or a pruned one between it and its replacements, was brought back after a
     *     prune had dropped it. Other commits may then descend from it, or share ancestors with it, without the cuts
     *     showing that
     */
    public record Cut(
            BlobId commit, long sequence, @Nullable BlobId line, List<BlobId> others, boolean broughtBack) {

        /** Returns the same cut, marked as brought back. */
        Cut asBroughtBack() {
            return new Cut(commit, sequence, line, others, true);
        }

        /** Returns all replacements of the parents. */
        public List<BlobId> parents() {
            BlobId first = line;
            if (first == null) {
                return others;
            }
            List<BlobId> all = new ArrayList<>(others.size() + 1);
            all.add(first);
            all.addAll(others);
            return all;
        }
    }

    private static final int HAS_LINE = 1;
    private static final int BROUGHT_BACK = 2;

    private final Map<BlobId, Cut> byCommit = new LinkedHashMap<>();
    private final long[] sequences;

    /** Creates cuts of different commits. */
    public HistoryCuts(Collection<Cut> cuts) {
        Map<BlobId, Cut> sorted = new TreeMap<>();
        cuts.forEach(cut -> sorted.put(cut.commit(), cut));
        byCommit.putAll(sorted);
        sequences = sorted.values().stream()
                .mapToLong(Cut::sequence)
                .sorted()
                .distinct()
                .toArray();
    }

    /** Returns all cuts, sorted by the ids of their commits. */
    public Collection<Cut> all() {
        return byCommit.values();
    }

    /** Returns the cut at a commit; null if the commit has its own parents. */
    public @Nullable Cut at(BlobId commit) {
        return byCommit.get(commit);
    }

    /** Returns the cut at the commit to which the cut of this one leads along first parents; null if either has none. */
    @Nullable
    Cut below(BlobId commit) {
        Cut cut = at(commit);
        BlobId line = cut == null ? null : cut.line();
        return line == null ? null : at(line);
    }

    /** Returns the parents of a commit, or their replacements. */
    public List<BlobId> parents(CommitObject commit) {
        Cut cut = at(commit.id());
        return cut == null ? commit.parents() : cut.parents();
    }

    /** Returns whether a commit has lost its first parent, or any parent. A cut of a commit that was brought back may have lost none. */
    public boolean hasLostParent(Commit commit, boolean isFirstParent) {
        Cut cut = at(commit.id().blob());
        if (cut == null || commit.parents().isEmpty()) {
            return false;
        }
        List<BlobId> own = commit.parents().stream().map(CommitId::blob).toList();
        return isFirstParent ? !own.get(0).equals(cut.line()) : !cut.parents().containsAll(own);
    }

    /**
     * Follows the first parents of a commit for as long as they are cuts too, as are the tagged commits of a pruned
     * history. No commit is read for that.
     *
     * @param sequence the lowest sequence to go to
     * @return the last of these ancestors; null if there is none
     */
    @Nullable
    BlobId lastInRow(BlobId commit, long sequence) {
        BlobId last = null;
        for (Cut cut = at(commit); cut != null; ) {
            Cut next = cut.line == null ? null : at(cut.line);
            cut = next != null && next.sequence >= sequence && next.sequence < cut.sequence ? next : null;
            last = cut == null ? last : cut.commit;
        }
        return last;
    }

    /** Returns the cuts with {@link Cut#broughtBack}. */
    public List<Cut> broughtBack() {
        return byCommit.values().stream().filter(Cut::broughtBack).toList();
    }

    /** Returns these cuts after a commit was brought back that is in none of the histories that they leave. */
    public HistoryCuts bringingBack(CommitObject commit) {
        Cut there = at(commit.id());
        List<BlobId> parents = commit.parents();
        if (there == null) {
            there = parents.isEmpty()
                    ? new Cut(commit.id(), commit.sequence(), null, List.of(), false)
                    : new Cut(
                            commit.id(), commit.sequence(), parents.get(0), parents.subList(1, parents.size()), false);
        }
        Map<BlobId, Cut> all = new LinkedHashMap<>(byCommit);
        all.put(commit.id(), there.asBroughtBack());
        return new HistoryCuts(all.values());
    }

    /**
     * Returns the cuts for the history in which the common ancestors of any two commits are known: nothing behind a
     * commit that was brought back belongs to it.
     */
    public HistoryCuts known() {
        if (broughtBack().isEmpty()) {
            return this;
        }
        return new HistoryCuts(byCommit.values().stream()
                .map(cut -> cut.broughtBack ? new Cut(cut.commit, cut.sequence, null, List.of(), true) : cut)
                .toList());
    }

    /** Returns whether there are no cuts. */
    public boolean isEmpty() {
        return byCommit.isEmpty();
    }

    /** Returns whether a commit was cut whose sequence is greater than {@code low} and less than {@code high}. */
    public boolean anyBetween(long low, long high) {
        int at = Arrays.binarySearch(sequences, low + 1);
        int first = at >= 0 ? at : -at - 1;
        return first < sequences.length && sequences[first] < high;
    }

    /**
     * Encodes the cuts as an object.
     *
     * @throws LimitExceededException if there are more than one object can hold
     */
    public StoredObject encode() {
        ByteWriter writer = new ByteWriter(64 + 128 * byCommit.size()).uvarint(byCommit.size());
        for (Cut cut : byCommit.values()) {
            writer.raw(cut.commit.toBytes())
                    .uvarint(cut.sequence)
                    .u8((cut.line == null ? 0 : HAS_LINE) | (cut.broughtBack ? BROUGHT_BACK : 0));
            if (cut.line != null) {
                writer.raw(cut.line.toBytes());
            }
            writer.uvarint(cut.others.size());
            cut.others.forEach(id -> writer.raw(id.toBytes()));
        }
        byte[] body = writer.toByteArray();
        if (body.length > Envelope.BODY_BYTES_MAX) {
            throw new LimitExceededException(
                    "/",
                    "history would be cut at " + byCommit.size()
                            + " commits, which is more than one object can hold; keep longer"
                            + " stretches of history, or fewer tags");
        }
        return StoredObject.encode(ObjectKind.CUTS, List.of(), body);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof HistoryCuts other && byCommit.equals(other.byCommit);
    }

    @Override
    public int hashCode() {
        return byCommit.hashCode();
    }

    private static final class Decoder implements ObjectDecoder<HistoryCuts> {

        private static final long HEAP_BYTES_EACH = 300;

        @Override
        public ObjectKind kind() {
            return ObjectKind.CUTS;
        }

        @Override
        public HistoryCuts decode(StoredObject object) {
            ByteReader reader = object.bodyReader();
            List<Cut> cuts = new ArrayList<>();
            BlobId previous = null;
            for (long left = reader.uvarint(); left != 0; left--) {
                BlobId commit = BlobId.of(reader.raw(BlobId.BYTES));
                if (previous != null && commit.compareTo(previous) <= 0) {
                    throw new CorruptObjectException("the cuts in object " + object.id() + " are not sorted by commit");
                }
                previous = commit;
                long sequence = reader.uvarint();
                int flags = reader.u8();
                if ((flags & ~(HAS_LINE | BROUGHT_BACK)) != 0) {
                    throw new CorruptObjectException(
                            "the cuts in object " + object.id() + " have the unknown flags " + flags);
                }
                BlobId line = (flags & HAS_LINE) == 0 ? null : BlobId.of(reader.raw(BlobId.BYTES));
                List<BlobId> others = new ArrayList<>();
                for (long more = reader.uvarint(); more != 0; more--) {
                    others.add(BlobId.of(reader.raw(BlobId.BYTES)));
                }
                cuts.add(new Cut(commit, sequence, line, List.copyOf(others), (flags & BROUGHT_BACK) != 0));
            }
            if (!reader.atEnd()) {
                throw new CorruptObjectException("bytes follow the cuts in object " + object.id());
            }
            return new HistoryCuts(cuts);
        }

        @Override
        public long heapBytes(HistoryCuts cuts) {
            return HEAP_BYTES_EACH * cuts.byCommit.size();
        }
    }
}
