package io.revtree.internal.tree.object;

import io.revtree.store.BlobId;
import java.lang.ref.WeakReference;

/**
 * Reference to a decoded object that does not keep it in memory; the cache does, within its limit. Each object that
 * went through the cache has one, and {@link ObjectReader#recall} follows it.
 */
public final class CacheHandle<T> extends WeakReference<T> {

    final ObjectCache.CacheKey cacheKey;

    /** Generation of the cache in which the reference was last followed; 0 for none. Races only cost a look-up. */
    int seen;

    /** Bytes of heap that the cache counted when the object last entered. */
    long bytes;

    /** Position among the objects that their generation has not indexed, for as long as the object is one of them. */
    int position;

    CacheHandle(T value, ObjectCache.CacheKey cacheKey) {
        super(value);
        this.cacheKey = cacheKey;
    }

    /** Returns the id of the stored object. */
    public BlobId id() {
        return cacheKey.id();
    }
}
