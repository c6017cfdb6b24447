package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.object.CacheHandle;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.store.BlobId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node of a prolly tree: some entries of a container in key order, as a view of the chunk's stored bytes. The content
 * is immutable. The chunk also remembers its id once that was computed, and in a slot for each entry what the entry
 * leads to, so that walking the tree needs no look-up by id. Thread-safe.
 *
 * <p>A slot is empty, or holds a {@link CacheHandle} to something in the store, or holds the thing itself: a value that
 * is stored inside this chunk, or a lower chunk or linked value that is not in the store yet. A chunk never refers to
 * the one that it was derived from, so history does not pile up in memory.
 */
final class Chunk {

    static final int LEVEL_MAX = 32;

    /** Chunks have neither parts nor 128 links, so the space before the links is always the same. */
    static final int LINKS_FROM = Envelope.idsFrom(0, ChunkRules.ENTRIES_MAX);

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(Object[].class);

    /** Memory of a chunk's Java objects, without the contents of their arrays. */
    private static final int OBJECT_BYTES = 160;

    private final byte[] stored;
    private final int bodyFrom;
    private final int level;
    private final long size;

    /** Bit i is set if entry i has a link. */
    private final long linked;

    /** Start and end of the key of entry i in {@link #stored}, at 2 i and 2 i + 1. */
    private final int[] keys;

    /** Length of the common prefix of all keys. */
    private final int prefix;

    /**
     * The eight bytes after the prefix of each key, as signed numbers in the same order; shared by chunks with the same
     * keys.
     */
    private final long[] heads;

    private final @Nullable Object[] slots;

    /** Bit i is set if the key of entry i allows a chunk to end after it; bit 63 is set once the others are known. */
    private volatile long boundaries;

    private @Nullable BlobId id;
    private @Nullable CacheHandle<Chunk> handle;

    /** Creates a chunk that was assembled or parsed. It keeps the arrays. */
    Chunk(byte[] stored, int bodyFrom, int level, long size, long linked, int[] keys, @Nullable Object[] slots) {
        this.stored = stored;
        this.bodyFrom = bodyFrom;
        this.level = level;
        this.size = size;
        this.linked = linked;
        this.keys = keys;
        this.slots = slots;
        int last = keys.length - 2;
        int shorter = Math.min(keys[1] - keys[0], keys[last + 1] - keys[last]);
        int mismatch = Arrays.mismatch(stored, keys[0], keys[0] + shorter, stored, keys[last], keys[last] + shorter);
        this.prefix = mismatch < 0 ? shorter : mismatch;
        this.heads = new long[slots.length];
        for (int i = 0; i < heads.length; i++) {
            heads[i] = head(stored, keys[2 * i] + prefix, keys[2 * i + 1]);
        }
    }

    /** Creates a chunk with the same keys, but another target at one of them. */
    private Chunk(
            Chunk from, byte[] stored, int bodyFrom, long size, long linked, int[] keys, @Nullable Object[] slots) {
        this.stored = stored;
        this.bodyFrom = bodyFrom;
        this.level = from.level;
        this.size = size;
        this.linked = linked;
        this.keys = keys;
        this.prefix = from.prefix;
        this.heads = from.heads;
        this.slots = slots;
        this.boundaries = from.boundaries;
    }

    int level() {
        return level;
    }

    /** Returns the number of entries, at least one. */
    int count() {
        return slots.length;
    }

    /** Returns the number of values in this chunk and below it. */
    long size() {
        return size;
    }

    /** Returns the codec and the envelope; callers must not change them. */
    byte[] stored() {
        return stored;
    }

    int linkCount() {
        return Long.bitCount(linked);
    }

    BlobId link(int linkIndex) {
        return BlobId.of(stored, LINKS_FROM + linkIndex * BlobId.BYTES);
    }

    BlobId id() {
        BlobId known = id;
        if (known == null) {
            known = Envelope.idOf(stored);
            id = known;
        }
        return known;
    }

    @Nullable
    CacheHandle<Chunk> handle() {
        return handle;
    }

    /** Remembers the handle of this chunk, which is in the store now. */
    void setHandle(CacheHandle<Chunk> handle) {
        this.handle = handle;
    }

    /** Returns the bytes that this chunk takes as a root inside its node. */
    int insideBytes() {
        return stored.length - bodyFrom + linkCount() * BlobId.BYTES;
    }

    boolean fitsInside() {
        return insideBytes() <= RootLocation.INSIDE_BYTES_MAX;
    }

    RootLocation rootLocation() {
        if (!fitsInside()) {
            return new RootLocation.Linked(id());
        }
        List<BlobId> links = new ArrayList<>(linkCount());
        for (int i = 0; i < linkCount(); i++) {
            links.add(link(i));
        }
        return new RootLocation.Inside(body(), links);
    }

    byte[] body() {
        return Arrays.copyOfRange(stored, bodyFrom, stored.length);
    }

    // Keys

    Key key(int i) {
        return Key.of(Arrays.copyOfRange(stored, keys[2 * i], keys[2 * i + 1]));
    }

    int keyFrom(int i) {
        return keys[2 * i];
    }

    int keyTo(int i) {
        return keys[2 * i + 1];
    }

    int compareKeys(int i, Chunk other, int j) {
        return Arrays.compareUnsigned(stored, keyFrom(i), keyTo(i), other.stored, other.keyFrom(j), other.keyTo(j));
    }

    /** Compares the key of entry i with another one. */
    int compareKey(int i, byte[] key, int from, int to) {
        return Arrays.compareUnsigned(stored, keyFrom(i), keyTo(i), key, from, to);
    }

    /**
     * Returns whether another chunk certainly has the same keys: true for a chunk and what {@link #with} derives from
     * it.
     */
    @SuppressWarnings("ReferenceEquality") // derived chunks share the object, so no key is compared
    boolean sharesKeys(Chunk other) {
        return heads == other.heads;
    }

    int search(Key key) {
        return search(key.bytes(), 0, key.bytes().length);
    }

    /**
     * Returns the index of a key's entry. If there is none, returns {@code -i - 1}, where i is the first entry with a
     * larger key.
     */
    int search(byte[] key, int from, int to) {
        int common = Math.min(prefix, to - from);
        int mismatch = Arrays.mismatch(key, from, from + common, stored, keys[0], keys[0] + common);
        if (mismatch >= 0) {
            boolean below = (key[from + mismatch] & 0xff) < (stored[keys[0] + mismatch] & 0xff);
            return below ? -1 : -heads.length - 1;
        }
        if (common < prefix) {
            return -1;
        }
        long head = head(key, from + prefix, to);
        int low = firstWithHead(head);
        for (; low < heads.length && heads[low] == head; low++) {
            int order =
                    Arrays.compareUnsigned(stored, keys[2 * low] + prefix, keys[2 * low + 1], key, from + prefix, to);
            if (order >= 0) {
                return order == 0 ? low : -low - 1;
            }
        }
        return -low - 1;
    }

    /**
     * Returns the index of a key's entry, or -1. Faster than {@link #search}, because the common prefix is compared
     * only if the rest is found.
     */
    int find(Key key) {
        byte[] bytes = key.bytes();
        if (bytes.length < prefix) {
            return -1;
        }
        long head = head(bytes, prefix, bytes.length);
        for (int i = firstWithHead(head); i < heads.length && heads[i] == head; i++) {
            if (Arrays.equals(stored, keys[2 * i], keys[2 * i + 1], bytes, 0, bytes.length)) {
                return i;
            }
        }
        return -1;
    }

    private int firstWithHead(long head) {
        int low = 0;
        int high = heads.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (heads[middle] < head) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static long head(byte[] bytes, int from, int to) {
        if (to - from >= Long.BYTES) {
            return (long) WORDS.get(bytes, from) ^ Long.MIN_VALUE;
        }
        long head = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            head = head << 8 | (from + i < to ? bytes[from + i] & 0xff : 0);
        }
        return head ^ Long.MIN_VALUE;
    }

    // Targets of entries

    boolean isLinked(int i) {
        return (linked >>> i & 1) != 0;
    }

    /** Returns the id that entry i links to; it must have a link. */
    BlobId linkOf(int i) {
        return link(linkIndex(i));
    }

    /** Returns the position of that id in the stored bytes. */
    int linkFrom(int i) {
        return LINKS_FROM + linkIndex(i) * BlobId.BYTES;
    }

    private int linkIndex(int i) {
        return Long.bitCount(linked & ((1L << i) - 1));
    }

    /** Returns the number of values below entry i; only for inner levels. */
    long sizeOf(int i) {
        return uvarint(keyTo(i));
    }

    /** Returns the start of a value's body that is stored inside this chunk; only for level 0. */
    int insideFrom(int i) {
        int from = keyTo(i);
        return from + ByteWriter.uvarintSize(uvarint(from));
    }

    int insideTo(int i) {
        return i + 1 < count() ? entryFrom(i + 1) : stored.length;
    }

    int entryFrom(int i) {
        int from = keyFrom(i);
        return from - ByteWriter.uvarintSize(keyTo(i) - from);
    }

    int entryTo(int i) {
        return insideTo(i);
    }

    private long uvarint(int at) {
        long value = 0;
        int shift = 0;
        int position = at;
        while (stored[position] < 0) {
            value |= (stored[position++] & 0x7fL) << shift;
            shift += 7;
        }
        return value | (long) stored[position] << shift;
    }

    /** Returns whether entry i has the same target as an entry of another chunk on the same level. */
    boolean leadsToSame(int i, Chunk other, int j) {
        if (isLinked(i)) {
            int from = linkFrom(i);
            int otherFrom = other.linkFrom(j);
            return other.isLinked(j)
                    && Arrays.equals(
                            stored, from, from + BlobId.BYTES, other.stored, otherFrom, otherFrom + BlobId.BYTES);
        }
        return !other.isLinked(j)
                && Arrays.equals(
                        stored, insideFrom(i), insideTo(i), other.stored, other.insideFrom(j), other.insideTo(j));
    }

    /**
     * Returns the first entry from i on that links to another chunk than {@code twin} does, which has the same keys; or
     * the number of entries if there is none.
     */
    int nextOtherLink(int i, Chunk twin) {
        int to = LINKS_FROM + count() * BlobId.BYTES;
        int from = LINKS_FROM + i * BlobId.BYTES;
        int mismatch = Arrays.mismatch(stored, from, to, twin.stored, from, to);
        return mismatch < 0 ? count() : i + mismatch / BlobId.BYTES;
    }

    /** Returns how many entries from i on have the same keys and targets as those of another chunk on the same level from j on. */
    int equalEntries(int i, Chunk other, int j) {
        int from = entryFrom(i);
        int mismatch =
                Arrays.mismatch(stored, from, stored.length, other.stored, other.entryFrom(j), other.stored.length);
        int equalTo = mismatch < 0 ? stored.length : from + mismatch;
        int equal = 0;
        // The links stand apart from the entries.
        while (i + equal < count()
                && entryTo(i + equal) <= equalTo
                && (!isLinked(i + equal) || leadsToSame(i + equal, other, j + equal))) {
            equal++;
        }
        return equal;
    }

    /** Returns whether entry i has this target already. */
    boolean leadsTo(int i, EntryValue target) {
        byte[] inside = target.inside();
        if (inside == null) {
            return isLinked(i) && linkOf(i).equals(target.link());
        }
        return !isLinked(i) && Arrays.equals(stored, insideFrom(i), insideTo(i), inside, 0, inside.length);
    }

    @Nullable
    Object slot(int i) {
        return SLOTS.getAcquire(slots, i);
    }

    void setSlot(int i, Object content) {
        SLOTS.setRelease(slots, i, content);
    }

    // Boundaries

    /**
     * Returns after which entries the keys allow a chunk to end, as bits. Computed once, and passed on to derived
     * chunks.
     */
    long boundaries(ChunkRules rules) {
        long known = boundaries;
        if (known == 0) {
            known = 1L << 63;
            for (int i = 0; i < count(); i++) {
                if (rules.endsAfter(level, stored, keyFrom(i), keyTo(i))) {
                    known |= 1L << i;
                }
            }
            boundaries = known;
        }
        return known;
    }

    void setBoundaries(long known) {
        boundaries = known | 1L << 63;
    }

    // Changes

    /** Returns this chunk with another target for entry i. */
    Chunk with(int i, EntryValue target) {
        byte[] inside = target.inside();
        int linkIndex = linkIndex(i);
        int links = linkCount();
        int linksAfter = links - linkIndex - (isLinked(i) ? 1 : 0);
        int newLinks = linkIndex + (inside == null ? 1 : 0) + linksAfter;
        int tailFrom = keyTo(i);
        int tailTo = entryTo(i);
        int newBody = tailFrom - bodyFrom + target.tailBytes(level) + stored.length - tailTo;
        int newBodyFrom = Envelope.bodyFrom(0, newLinks, newBody);
        byte[] bytes = new byte[newBodyFrom + newBody];
        int at = Envelope.putHead(bytes, ObjectKind.CHUNK, 0, newLinks);
        System.arraycopy(stored, at, bytes, at, linkIndex * BlobId.BYTES);
        at += linkIndex * BlobId.BYTES;
        if (inside == null) {
            target.link().writeTo(bytes, at);
            at += BlobId.BYTES;
        }
        System.arraycopy(
                stored, LINKS_FROM + (links - linksAfter) * BlobId.BYTES, bytes, at, linksAfter * BlobId.BYTES);
        at = ByteWriter.putUvarint(bytes, at + linksAfter * BlobId.BYTES, newBody);
        System.arraycopy(stored, bodyFrom, bytes, at, tailFrom - bodyFrom);
        at = target.putTail(bytes, at + tailFrom - bodyFrom, level);
        System.arraycopy(stored, tailTo, bytes, at, stored.length - tailTo);

        @Nullable Object[] newSlots = slots.clone();
        newSlots[i] = target.slot();
        long bit = 1L << i;
        return new Chunk(
                this,
                bytes,
                newBodyFrom,
                size + (level == 0 ? 0 : target.size() - sizeOf(i)),
                inside == null ? linked | bit : linked & ~bit,
                movedKeys(i, newBodyFrom - bodyFrom, bytes.length - stored.length),
                newSlots);
    }

    /**
     * Returns the positions of the keys after those up to entry i were moved by {@code upTo} bytes, and the others by
     * {@code after}.
     */
    private int[] movedKeys(int i, int upTo, int after) {
        if (upTo == 0 && after == 0) {
            return keys;
        }
        int[] moved = new int[keys.length];
        for (int j = 0; j < moved.length; j++) {
            moved[j] = keys[j] + (j <= 2 * i + 1 ? upTo : after);
        }
        return moved;
    }

    /** Returns the bytes of heap that this chunk takes, without inside values that are not decoded yet. */
    long heapBytes(ValueDecoder<?> codec) {
        long bytes = OBJECT_BYTES + stored.length + 20L * count();
        if (level == 0) {
            for (int i = 0; i < count(); i++) {
                if (!isLinked(i) && slot(i) != null) {
                    bytes += codec.insideHeapBytes(entryTo(i) - keyTo(i));
                }
            }
        }
        return bytes;
    }

    @Override
    public String toString() {
        return "chunk of level " + level + " with " + count() + " entries";
    }
}
