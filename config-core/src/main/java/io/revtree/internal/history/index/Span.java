package io.revtree.internal.history.index;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.revtree.index.IndexProtos;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.store.BlobId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * Record of the places that consecutive commits along first parents changed, by parts; see docs/format.md, 5.1. A span that was made
 * after a prune may end early. Immutable.
 */
final class Span {

    private static final int ENTRY_BYTES = Integer.BYTES + 1;

    /** A part with more hashes is recorded as having changed everything, so that a search looks into it. */
    private static final int PART_HASHES_MAX = 16_384;

    private final IndexProtos.Span message;
    private final ByteBuffer places;

    private Span(IndexProtos.Span message) {
        this.message = message;
        this.places = message.getPlaces().asReadOnlyByteBuffer().slice();
    }

    /**
     * Creates a span.
     *
     * @param commits the newest commit of each part, newest first, and the commit below the last part
     * @param hashes for each part, the {@link ChangedPathHashes} of its commits
     * @param times for each part, the oldest time among its commits and those that they have merged; none if they are not known
     * @param earlier see {@link #earlier}
     */
    static Span of(SpanName name, List<BlobId> commits, List<int[]> hashes, List<Long> times, List<BlobId> earlier) {
        return new Span(IndexProtos.Span.newBuilder()
                .setName(name.key())
                .setCommits(join(commits))
                .setPlaces(table(hashes))
                .addAllTimes(times)
                .setEarlier(join(earlier))
                .build());
    }

    /**
     * Takes a span from the index.
     *
     * @throws CorruptObjectException if it is malformed
     */
    static Span parse(SpanName name, IndexProtos.Span message) {
        ByteString commits = message.getCommits();
        if (!commits.startsWith(join(List.of(name.commit())))
                || commits.size() % BlobId.BYTES != 0
                || message.getEarlier().size() % BlobId.BYTES != 0
                || message.getPlaces().size() % ENTRY_BYTES != 0) {
            throw new CorruptObjectException("the span " + name.key() + " in the index of history is malformed");
        }
        return new Span(message);
    }

    IndexProtos.Span message() {
        return message;
    }

    /** Returns the number of parts that are recorded. */
    int parts() {
        return message.getCommits().size() / BlobId.BYTES - 1;
    }

    /** Returns the newest commit of a part; for {@link #parts}, the commit below the last part. */
    BlobId commit(int part) {
        return id(message.getCommits(), part);
    }

    /** Returns the ancestors at the sequences of {@link SpanSizes#below}, as far as they were kept; only for the smallest spans. */
    List<BlobId> earlier() {
        List<BlobId> ids = new ArrayList<>();
        for (int i = 0; i < message.getEarlier().size() / BlobId.BYTES; i++) {
            ids.add(id(message.getEarlier(), i));
        }
        return ids;
    }

    /** Returns the parts that have one of these hashes. */
    BitSet partsWith(int[] hashes) {
        BitSet parts = new BitSet();
        for (int hash : hashes) {
            for (int entry = firstFrom(hash); entry < entries() && hash(entry) == hash; entry++) {
                parts.set(Byte.toUnsignedInt(places.get(entry * ENTRY_BYTES + Integer.BYTES)));
            }
        }
        return parts;
    }

    /** Returns whether the span records times and rollbacks. One that release 0.3 has written has no rollbacks, but may have times. */
    boolean hasTimes() {
        return message.getTimesCount() == parts()
                && !partsWith(new int[] {ChangedPathHashes.MARKS_ROLLBACKS}).isEmpty();
    }

    /** Returns the oldest time of all parts, of a span that {@link #hasTimes}. */
    long oldestTime() {
        return Collections.min(message.getTimesList());
    }

    /** Returns the parts that may have, or may have merged, a commit that is not later than a time. */
    BitSet partsReaching(long time) {
        boolean hasTimes = hasTimes();
        BitSet parts = new BitSet();
        for (int part = 0; part < parts(); part++) {
            parts.set(part, !hasTimes || message.getTimes(part) <= time);
        }
        return parts;
    }

    /** Returns the hashes of all parts, each once. */
    int[] hashes() {
        int[] hashes = new int[entries()];
        int count = 0;
        for (int entry = 0; entry < hashes.length; entry++) {
            if (count == 0 || hashes[count - 1] != hash(entry)) {
                hashes[count++] = hash(entry);
            }
        }
        return count > PART_HASHES_MAX ? new int[] {ChangedPathHashes.EVERYTHING} : Arrays.copyOf(hashes, count);
    }

    private int firstFrom(int hash) {
        int low = 0;
        int high = entries();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Integer.compareUnsigned(hash(middle), hash) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int entries() {
        return places.limit() / ENTRY_BYTES;
    }

    private int hash(int entry) {
        return places.getInt(entry * ENTRY_BYTES);
    }

    private static ByteString table(List<int[]> hashes) {
        long[] entries = new long[hashes.stream().mapToInt(part -> part.length).sum() + 1];
        int count = 0;
        entries[count++] = Integer.toUnsignedLong(ChangedPathHashes.MARKS_ROLLBACKS) << Byte.SIZE;
        for (int part = 0; part < hashes.size(); part++) {
            for (int hash : hashes.get(part)) {
                entries[count++] = Integer.toUnsignedLong(hash) << Byte.SIZE | part;
            }
        }
        Arrays.sort(entries);
        ByteBuffer table = ByteBuffer.allocate(count * ENTRY_BYTES);
        for (long entry : entries) {
            table.putInt((int) (entry >>> Byte.SIZE)).put((byte) entry);
        }
        return UnsafeByteOperations.unsafeWrap(table.array());
    }

    private static ByteString join(List<BlobId> ids) {
        byte[] bytes = new byte[ids.size() * BlobId.BYTES];
        for (int i = 0; i < ids.size(); i++) {
            ids.get(i).writeTo(bytes, i * BlobId.BYTES);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    private static BlobId id(ByteString ids, int i) {
        return BlobId.of(ids.substring(i * BlobId.BYTES, (i + 1) * BlobId.BYTES).toByteArray());
    }
}
