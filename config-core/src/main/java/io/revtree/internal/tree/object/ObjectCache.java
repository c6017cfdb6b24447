package io.revtree.internal.tree.object;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/**
 * A cache that keeps decoded objects in memory, with a limit in bytes of heap. Thread-safe.
 *
 * <p>There are two generations, each of at most half the limit. Objects enter the young one. When it is full it becomes
 * the old one, and the objects of the former old one are dropped, unless they were used since: whatever is used moves
 * to the young one. So an object stays if it is used at least once while half the limit streams through. That keeps the
 * busy paths of a tree in memory during a scan. Using an object in the young generation costs one comparison, and
 * nothing is ordered, counted or locked: a step through the tree takes a few dozen nanoseconds.
 *
 * <p>The cache does not count how often an object is used: with every commit the busiest objects get new ids, and would
 * have to earn their place again.
 */
final class ObjectCache {

    /** Overhead of an entry in bytes: its key, handle, id and entry in the map. */
    private static final long ENTRY_BYTES = 240;

    private final long generationBytesMax;
    private volatile CacheGeneration young = new CacheGeneration(1);
    private volatile CacheGeneration old = new CacheGeneration(0);

    ObjectCache(long bytesMax) {
        this.generationBytesMax = bytesMax / 2;
    }

    /** Key of a cached object. It includes the decoder, because one object can be decoded in several ways. */
    record CacheKey(BlobId id, ObjectDecoder<?> decoder) {

        @Override
        @SuppressWarnings("ReferenceEquality") // a decoder counts by identity, as in hashCode
        public boolean equals(@Nullable Object object) {
            return object instanceof CacheKey other && decoder == other.decoder && id.equals(other.id);
        }

        @Override
        public int hashCode() {
            return id.hashCode() ^ System.identityHashCode(decoder);
        }
    }

    /** Returns the object with an id, or null if it is not cached. */
    <T> @Nullable Cached<T> get(BlobId id, ObjectDecoder<T> decoder) {
        CacheKey cacheKey = new CacheKey(id, decoder);
        Cached<?> found = young.get(cacheKey);
        if (found == null) {
            found = old.get(cacheKey);
            if (found != null) {
                enter(found);
            }
        }
        return found == null ? null : typed(found);
    }

    /** Returns the object that a handle leads to, if it is still in memory. It counts as used. */
    <T> @Nullable T follow(CacheHandle<T> handle) {
        T value = handle.get();
        if (value == null || handle.seen == young.number) {
            return value;
        }
        if (SystemCalls.isSimulated() && !isOld(handle)) {
            return null; // otherwise the garbage collector would decide whether it is read again
        }
        enter(new Cached<>(value, handle));
        return value;
    }

    private boolean isOld(CacheHandle<?> handle) {
        Cached<?> held = old.get(handle.cacheKey);
        return held != null && held.handle() == handle;
    }

    /** Adds an object, or returns the one that is cached already for the same id and decoder. */
    <T> Cached<T> put(BlobId id, T value, ObjectDecoder<T> decoder) {
        CacheKey cacheKey = new CacheKey(id, decoder);
        Cached<?> before = old.get(cacheKey);
        Cached<T> held = before == null ? new Cached<>(value, new CacheHandle<>(value, cacheKey)) : typed(before);
        return typed(enter(held));
    }

    /** Adds an object that this process has written. It is cheaper than {@link #put}, and always has a new handle. */
    <T> CacheHandle<T> putWritten(BlobId id, T value, ObjectDecoder<T> decoder) {
        Cached<T> held = new Cached<>(value, new CacheHandle<>(value, new CacheKey(id, decoder)));
        CacheGeneration generation = young;
        if (admit(held, generation)) {
            generation.addUnindexed(held);
            retireIfFull(generation);
        }
        return held.handle();
    }

    /** Drops an object that is unlikely to be used again. */
    void forget(CacheHandle<?> handle) {
        if (SystemCalls.isSimulated()) {
            return; // otherwise the garbage collector would decide whether it is read again
        }
        if (!young.removeUnindexed(handle)) {
            young.remove(handle.cacheKey);
            if (!old.removeUnindexed(handle)) {
                old.remove(handle.cacheKey);
            }
        }
    }

    /** Counts additional memory of a cached object. */
    void grew(long bytes) {
        CacheGeneration generation = young;
        generation.grew(bytes);
        retireIfFull(generation);
    }

    /** Returns roughly how many bytes of heap the cache holds. */
    long bytes() {
        return young.bytes() + old.bytes();
    }

    private Cached<?> enter(Cached<?> held) {
        CacheGeneration generation = young;
        if (!admit(held, generation)) {
            return held;
        }
        Cached<?> kept = generation.add(held);
        retireIfFull(generation);
        return kept;
    }

    /** Notes the size and the generation of an object in its handle. Returns whether the object fits into the cache. */
    private boolean admit(Cached<?> held, CacheGeneration generation) {
        CacheHandle<?> handle = held.handle();
        handle.bytes = heapBytes(held, handle.cacheKey.decoder);
        boolean fits = handle.bytes <= generationBytesMax;
        handle.seen = fits || !SystemCalls.isSimulated() ? generation.number : 0;
        return fits;
    }

    private void retireIfFull(CacheGeneration generation) {
        if (generation.bytes() > generationBytesMax) {
            synchronized (this) {
                if (young == generation) {
                    old = generation;
                    young = new CacheGeneration(generation.number + 1);
                }
            }
        }
    }

    /** Casts an entry, which is safe because its key includes the decoder. */
    @SuppressWarnings("unchecked")
    private static <T> Cached<T> typed(Cached<?> held) {
        return (Cached<T>) held;
    }

    @SuppressWarnings("unchecked")
    private static <T> long heapBytes(Cached<?> held, ObjectDecoder<T> decoder) {
        return ENTRY_BYTES + decoder.heapBytes((T) held.value());
    }
}
