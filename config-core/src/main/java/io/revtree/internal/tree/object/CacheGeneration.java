package io.revtree.internal.tree.object;

import io.revtree.internal.tree.object.ObjectCache.CacheKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One generation of an {@link ObjectCache}: the objects that it keeps in memory, and their size. Thread-safe.
 *
 * <p>An object that this process has written waits in a list, and is indexed by its id only when a look-up finds
 * nothing. Trees reach such an object through its handle, and the next commits replace most of them. A large hash table
 * would take a fifth of the time of a commit to add and remove them.
 */
final class CacheGeneration {

    final int number;

    private final Map<CacheKey, Cached<?>> indexed = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /** Each handle knows its position in this list; guarded by this. */
    private final List<Cached<?>> unindexed = new ArrayList<>();

    CacheGeneration(int number) {
        this.number = number;
    }

    long bytes() {
        return bytes.get();
    }

    void grew(long more) {
        bytes.addAndGet(more);
    }

    /** Returns the object at a place, or null if there is none. */
    @Nullable
    Cached<?> get(CacheKey cacheKey) {
        Cached<?> found = indexed.get(cacheKey);
        if (found == null) {
            index();
            found = indexed.get(cacheKey);
        }
        return found;
    }

    /** Adds an object to the index, or returns the one that the index has at its place. */
    Cached<?> add(Cached<?> held) {
        Cached<?> before = indexed.putIfAbsent(held.handle().cacheKey, held);
        if (before != null) {
            return before;
        }
        grew(held.handle().bytes);
        return held;
    }

    /** Adds an object with a new handle, without looking for an equal one. */
    synchronized void addUnindexed(Cached<?> held) {
        held.handle().position = unindexed.size();
        unindexed.add(held);
        grew(held.handle().bytes);
    }

    private synchronized void index() {
        for (Cached<?> held : unindexed) {
            CacheHandle<?> handle = held.handle();
            if (indexed.putIfAbsent(handle.cacheKey, held) != null) { // an equal object stays instead
                handle.seen = 0;
                grew(-handle.bytes);
            }
        }
        unindexed.clear();
    }

    /** Removes an object if it is not indexed yet, and returns whether it did. */
    synchronized boolean removeUnindexed(CacheHandle<?> handle) {
        int position = handle.position;
        if (position >= unindexed.size() || unindexed.get(position).handle() != handle) {
            return false;
        }
        Cached<?> last = unindexed.remove(unindexed.size() - 1);
        if (last.handle() != handle) {
            last.handle().position = position;
            unindexed.set(position, last);
        }
        grew(-handle.bytes);
        return true;
    }

    /** Removes the indexed object at a place, if there is one. */
    void remove(CacheKey cacheKey) {
        Cached<?> held = indexed.remove(cacheKey);
        if (held != null) {
            grew(-held.handle().bytes);
        }
    }
}
