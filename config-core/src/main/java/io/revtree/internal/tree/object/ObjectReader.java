package io.revtree.internal.tree.object;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reader of stored objects, with a cache of bounded size for the decoded ones. It accepts an object only if its bytes
 * hash to its id. Missing objects are never remembered as missing. Thread-safe.
 */
public final class ObjectReader {

    /** Number of parts that are in memory in addition to the body that they form. */
    private static final int PARTS_AT_ONCE = 16;

    private final KvStore store;
    private final ObjectCache cache;
    private final LongAdder misses = new LongAdder();

    /** Objects from {@link #readAhead} that are not used yet. */
    private final Map<BlobId, byte[]> ahead = new ConcurrentHashMap<>();

    /**
     * Creates a reader with a cache of its own.
     *
     * @param cacheBytesMax the most bytes of heap for decoded objects; 0 switches the cache off
     */
    public ObjectReader(KvStore store, long cacheBytesMax) {
        this.store = store;
        this.cache = new ObjectCache(cacheBytesMax);
    }

    /**
     * Reads an object from the store, bypassing the cache.
     *
     * @throws CorruptObjectException if it is missing, damaged, or of another kind
     */
    public StoredObject read(BlobId id, ObjectKind kind) {
        byte[] known = ahead.remove(id);
        return check(id, kind, known != null ? known : blobs(List.of(id)).get(id));
    }

    /**
     * Reads a few objects of any kind with one call to the store, because each of them will be read soon. Missing ones are
     * looked for again then.
     *
     * @return the stored bytes of the objects that exist, unchecked
     */
    public Map<BlobId, byte[]> readAhead(List<BlobId> ids) {
        Map<BlobId, byte[]> read = store.readBlobs(ids);
        ahead.putAll(read);
        return read;
    }

    /** Frees objects from {@link #readAhead} that were not needed after all. */
    public void dropAhead(List<BlobId> ids) {
        ids.forEach(ahead::remove);
    }

    /**
     * Reads an object of any kind from the store, for callers that follow links without knowing what they lead to.
     *
     * @throws CorruptObjectException if it is missing or damaged
     */
    public StoredObject read(BlobId id) {
        return check(id, null, store.readBlobs(List.of(id)).get(id));
    }

    /**
     * Returns all ids that a stored object refers to, parts before links, for callers that copy it unchanged.
     *
     * @throws CorruptObjectException if the bytes do not hash to the id, or are not an object
     */
    public static List<BlobId> pointsAt(BlobId id, byte[] stored) {
        byte[] plain = plain(id, null, stored);
        StoredObject.Head head = head(id, null, plain);
        return ids(plain, head, head.partCount() + head.linkCount());
    }

    /**
     * Returns the ids of an object's parts, for callers that copy it unchanged; empty if it has a single piece.
     *
     * @throws CorruptObjectException if the bytes do not hash to the id, or are not an object
     */
    public static List<BlobId> parts(BlobId id, byte[] stored) {
        byte[] plain = plain(id, null, stored);
        StoredObject.Head head = head(id, null, plain);
        return ids(plain, head, head.partCount());
    }

    /**
     * Returns whether stored bytes claim to be an object of a kind, for callers that have nothing but ids. It does not
     * check whether the object is sound; if the bytes cannot be decompressed, it returns true.
     */
    public static boolean mayBe(ObjectKind kind, byte[] stored) {
        try {
            byte[] plain = Compression.plain(stored);
            return plain.length > Envelope.KIND_AT && plain[Envelope.KIND_AT] == kind.code();
        } catch (CorruptObjectException e) {
            return true;
        }
    }

    /**
     * Reads several objects with few calls to the store. All of them are in memory at once, so the caller must limit
     * their number.
     *
     * @return one object for each id, in the order of the ids
     * @throws CorruptObjectException if any of them is missing, damaged, or of another kind
     */
    public List<StoredObject> readAll(List<BlobId> ids, ObjectKind kind) {
        Map<BlobId, byte[]> blobs = blobs(ids);
        List<StoredObject> objects = new ArrayList<>(ids.size());
        for (BlobId id : ids) {
            objects.add(check(id, kind, blobs.get(id)));
        }
        return objects;
    }

    /**
     * Returns a decoded object from the cache, or else from the store.
     *
     * @throws CorruptObjectException if it is missing, damaged, or of another kind
     */
    public <T> Cached<T> load(BlobId id, ObjectDecoder<T> decoder) {
        Cached<T> held = cache.get(id, decoder);
        if (held != null) {
            return held;
        }
        StoredObject object = read(id, decoder.kind());
        misses.increment();
        return cache.put(id, decoder.decode(object), decoder);
    }

    /**
     * Returns several decoded objects as {@link #load} does, with few calls to the store. All of them are in memory at
     * once: the caller must limit their number, and keep them until they are used, because the cache may be too small
     * for them.
     *
     * @return one for each id, in the order of the ids; null for missing or damaged ones. A caller that needs such an
     *     object finds the damage again through {@link #load}
     */
    public <T> List<@Nullable Cached<T>> loadAll(List<BlobId> ids, ObjectDecoder<T> decoder) {
        Map<BlobId, @Nullable Cached<T>> found = new HashMap<>();
        List<BlobId> absent = new ArrayList<>();
        for (BlobId id : ids) {
            Cached<T> held = cache.get(id, decoder);
            if (held == null && !found.containsKey(id)) {
                absent.add(id);
            }
            found.put(id, held);
        }
        Map<BlobId, byte[]> blobs = absent.isEmpty() ? Map.of() : blobs(absent);
        misses.add(absent.size());
        for (BlobId id : absent) {
            try {
                T value = decoder.decode(check(id, decoder.kind(), blobs.get(id)));
                found.put(id, cache.put(id, value, decoder));
            } catch (CorruptObjectException e) {
                found.put(id, null);
            }
        }
        List<@Nullable Cached<T>> all = new ArrayList<>(ids.size());
        ids.forEach(id -> all.add(found.get(id)));
        return all;
    }

    /**
     * Runs a read for each input. The reads share their calls to the store: hundreds of them need about as many calls as the
     * longest one alone.
     *
     * @param read reads through this reader, has no other effect, and may be abandoned and run again several times
     * @return the result for each input; null if its read met damage, or if the objects of all reads took too much memory. A caller
     *     that needs such a result runs that read alone
     */
    public <T, R> List<@Nullable R> together(List<T> inputs, Function<T, R> read) {
        return new JointReads(store).run(inputs, read);
    }

    /** Runs a read as far as the objects in memory allow; returns null if it would have to call the store. */
    public <T, R> @Nullable R inMemory(T input, Function<T, R> read) {
        return new JointReads(store).attempt(input, read);
    }

    private Map<BlobId, byte[]> blobs(List<BlobId> ids) {
        return JointReads.blobs(store, ids);
    }

    /** Adds a new object to the cache after it was written to the store. */
    public <T> CacheHandle<T> hold(BlobId id, T value, ObjectDecoder<T> decoder) {
        return cache.putWritten(id, value, decoder);
    }

    /** Returns the object that a handle leads to, or null if it is no longer in memory. */
    public <T> @Nullable T recall(CacheHandle<T> handle) {
        return cache.follow(handle);
    }

    /** Tells the cache that the newest tree does not need an object any more, so that it can be dropped first. */
    public void forget(CacheHandle<?> handle) {
        cache.forget(handle);
    }

    /** Tells the cache that a cached object takes more bytes of heap than before. */
    public void grew(long bytes) {
        cache.grew(bytes);
    }

    /** Returns roughly how many bytes of heap the cache holds. */
    public long cachedBytes() {
        return cache.bytes();
    }

    /** Returns how many decoded objects were wanted that the cache did not hold. */
    public long cacheMisses() {
        return misses.sum();
    }

    /**
     * Checks and opens an object whose bytes were read from this store already. Only its parts, if it has any, are
     * read.
     *
     * @param kind the expected kind, or null for any
     * @param stored the bytes that the store holds under the id, or null for none
     * @throws CorruptObjectException if it is missing, damaged, or of another kind
     */
    public StoredObject check(BlobId id, @Nullable ObjectKind kind, byte @Nullable [] stored) {
        if (stored == null) {
            throw new CorruptObjectException("Object " + id + named(kind) + " is missing from the store");
        }
        byte[] plain = plain(id, kind, stored);
        StoredObject.Head head = head(id, kind, plain);
        return head.partCount() == 0
                ? StoredObject.whole(id, head, plain)
                : StoredObject.ofParts(id, head, plain, bodyOfParts(id, head, plain));
    }

    private static byte[] plain(BlobId id, @Nullable ObjectKind kind, byte[] stored) {
        try {
            return Compression.plain(stored);
        } catch (CorruptObjectException e) {
            throw new CorruptObjectException("Object " + id + named(kind) + " is damaged: " + e.getMessage(), e);
        }
    }

    private static List<BlobId> ids(byte[] plain, StoredObject.Head head, int count) {
        List<BlobId> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ids.add(BlobId.of(plain, head.idsFrom() + i * BlobId.BYTES));
        }
        return ids;
    }

    private static StoredObject.Head head(BlobId id, @Nullable ObjectKind kind, byte[] stored) {
        StoredObject.Head head;
        try {
            head = StoredObject.Head.of(stored);
        } catch (CorruptObjectException e) {
            throw new CorruptObjectException("Object " + id + named(kind) + " is damaged: " + e.getMessage(), e);
        }
        if (!Envelope.idOf(stored).equals(id)) {
            throw new CorruptObjectException(
                    "Object " + id + named(kind) + " is damaged: its bytes do not hash to its id");
        }
        if (kind != null && head.kind() != kind) {
            throw new CorruptObjectException(
                    "Object " + id + " is a " + head.kind() + ", but a " + kind + " was expected");
        }
        return head;
    }

    private static String named(@Nullable ObjectKind kind) {
        return kind == null ? "" : ", a " + kind + ",";
    }

    private byte[] bodyOfParts(BlobId id, StoredObject.Head head, byte[] stored) {
        List<BlobId> ids = ids(stored, head, head.partCount());
        byte[] body = new byte[head.bodyLength()];
        int at = 0;
        for (int from = 0; from < ids.size(); from += PARTS_AT_ONCE) {
            for (StoredObject part :
                    readAll(ids.subList(from, Math.min(ids.size(), from + PARTS_AT_ONCE)), ObjectKind.PART)) {
                int length = part.bodyTo() - part.bodyFrom();
                if (length != Math.min(Envelope.PART_BYTES, body.length - at)) {
                    throw new CorruptObjectException(
                            "Object " + id + " is damaged: its part " + part.id() + " has " + length + " bytes");
                }
                System.arraycopy(part.body(), part.bodyFrom(), body, at, length);
                at += length;
            }
        }
        return body;
    }
}
