package io.revtree.internal.tree.prolly;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.object.CacheHandle;
import io.revtree.internal.tree.object.Cached;
import io.revtree.internal.tree.object.ObjectDecoder;
import io.revtree.internal.tree.object.ObjectKind;
import io.revtree.internal.tree.object.ObjectReader;
import io.revtree.internal.tree.object.StoredObject;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loader of chunks and values, shared by all {@link ProllyMap}s of one value type in one store. It finds the targets of
 * entries: in the slot, else in the cache, else in the store. Create one for each codec and keep it, because two
 * loaders share nothing in the cache. Thread-safe.
 *
 * @param <V> the type of the values
 */
public final class ChunkLoader<V extends LeafValue<V>> {

    /** Greatest number of chunks or values that are read ahead of their use. */
    static final int AHEAD_MAX = 64;

    private final ObjectReader reader;
    private final ChunkRules rules;
    private final ValueDecoder<V> codec;
    private final ObjectDecoder<Chunk> chunks = new Chunks();

    public ChunkLoader(ObjectReader reader, ChunkRules rules, ValueDecoder<V> codec) {
        this.reader = reader;
        this.rules = rules;
        this.codec = codec;
    }

    public ObjectReader reader() {
        return reader;
    }

    public ChunkRules rules() {
        return rules;
    }

    /** Decoder of chunks. */
    private final class Chunks implements ObjectDecoder<Chunk> {

        @Override
        public ObjectKind kind() {
            return ObjectKind.CHUNK;
        }

        @Override
        public Chunk decode(StoredObject object) {
            return ChunkParser.ofObject(object, rules);
        }

        @Override
        public long heapBytes(Chunk chunk) {
            return chunk.heapBytes(codec);
        }
    }

    /** Returns the chunk or value that a slot leads to, if it is still in memory. */
    private @Nullable Object follow(@Nullable Object slot) {
        return slot instanceof CacheHandle<?> handle ? reader.recall(handle) : slot;
    }

    /** Returns the chunk with an id. */
    Chunk chunk(BlobId id) {
        return known(reader.load(id, chunks));
    }

    private static Chunk known(Cached<Chunk> held) {
        held.value().setHandle(held.handle());
        return held.value();
    }

    /**
     * Returns the chunk below an entry of an inner chunk, after comparing its size, level and last key with the entry.
     */
    Chunk child(Chunk parent, int i) {
        Object known = follow(parent.slot(i));
        return known != null ? (Chunk) known : adopt(parent, i, reader.load(parent.linkOf(i), chunks));
    }

    private static Chunk adopt(Chunk parent, int i, Cached<Chunk> held) {
        Chunk child = known(held);
        if (child.level() != parent.level() - 1
                || child.size() != parent.sizeOf(i)
                || child.compareKeys(child.count() - 1, parent, i) != 0) {
            throw new CorruptObjectException("Chunk " + parent.linkOf(i)
                    + " is not what the chunk above it says: it has level " + child.level() + ", " + child.size()
                    + " values and the last key " + child.key(child.count() - 1) + ", and should have level "
                    + (parent.level() - 1) + ", " + parent.sizeOf(i) + " values and the last key " + parent.key(i));
        }
        parent.setSlot(i, held.handle());
        return child;
    }

    /** An entry of an inner chunk whose target is not in memory. */
    record Absent(Chunk parent, int i) {}

    /**
     * Reads chunks with one call to the store. {@link #child} finds them through their slots for as long as the caller
     * keeps the list. Damaged chunks are left out.
     */
    List<Chunk> fetch(List<Absent> entries) {
        List<BlobId> ids = new ArrayList<>(entries.size());
        entries.forEach(entry -> ids.add(entry.parent.linkOf(entry.i)));
        List<@Nullable Cached<Chunk>> found = reader.loadAll(ids, chunks);
        List<Chunk> kept = new ArrayList<>(entries.size());
        for (int e = 0; e < entries.size(); e++) {
            Cached<Chunk> held = found.get(e);
            if (held != null) {
                try {
                    kept.add(adopt(entries.get(e).parent, entries.get(e).i, held));
                } catch (CorruptObjectException damage) {
                    // A caller that needs the chunk finds the damage again.
                }
            }
        }
        return kept;
    }

    /** Returns the value of an entry; only for chunks of level 0. */
    @SuppressWarnings("unchecked") // the slots of a chunk hold only what this loader put there
    V value(Chunk leaf, int i) {
        Object known = follow(leaf.slot(i));
        if (known != null) {
            return (V) known;
        }
        if (leaf.isLinked(i)) {
            Cached<V> held = reader.load(leaf.linkOf(i), codec);
            leaf.setSlot(i, held.handle());
            return held.value();
        }
        V value = codec.decodeInside(leaf.stored(), leaf.insideFrom(i), leaf.insideTo(i));
        leaf.setSlot(i, value);
        reader.grew(codec.insideHeapBytes(leaf.insideTo(i) - leaf.insideFrom(i)));
        return value;
    }

    /** Returns whether the target of an entry is in memory. */
    boolean isNear(Chunk chunk, int i) {
        return follow(chunk.slot(i)) != null;
    }

    /** Reads the linked values of a leaf from entry {@code from} on, as {@link #fetch} does. */
    List<V> fetchValues(Chunk leaf, int from) {
        List<BlobId> ids = new ArrayList<>();
        List<Integer> entries = new ArrayList<>();
        for (int i = from; i < leaf.count(); i++) {
            if (leaf.isLinked(i) && !isNear(leaf, i)) {
                ids.add(leaf.linkOf(i));
                entries.add(i);
            }
        }
        List<@Nullable Cached<V>> found = reader.loadAll(ids, codec);
        List<V> kept = new ArrayList<>(ids.size());
        for (int e = 0; e < entries.size(); e++) {
            Cached<V> held = found.get(e);
            if (held != null) {
                leaf.setSlot(entries.get(e), held.handle());
                kept.add(held.value());
            }
        }
        return kept;
    }

    /**
     * Lets the cache drop a new chunk and what is below it, since they are in the store now.
     *
     * @param inStore a chunk with the same keys that was released before, or null for none; objects reachable from both
     *     are skipped
     * @param isObject false for a root that is stored inside its node: then only what is below it may be dropped
     */
    @SuppressWarnings("ReferenceEquality") // only a shared object was released before
    void releaseToCache(Chunk chunk, @Nullable Chunk inStore, boolean isObject) {
        if (isObject) {
            chunk.setHandle(reader.hold(chunk.id(), chunk, chunks));
        }
        for (int i = 0; i < chunk.count(); i++) {
            Object slot = chunk.isLinked(i) ? chunk.slot(i) : null;
            if (inStore != null && slot == inStore.slot(i)) {
                continue;
            }
            if (slot instanceof Chunk child) {
                CacheHandle<Chunk> handle = child.handle();
                if (handle != null) {
                    chunk.setSlot(i, handle);
                }
            } else if (slot != null && !(slot instanceof CacheHandle<?>)) {
                chunk.setSlot(i, releaseValue(chunk.linkOf(i), slot));
            }
        }
    }

    @SuppressWarnings("unchecked") // as above
    private CacheHandle<V> releaseValue(BlobId id, Object value) {
        return reader.hold(id, (V) value, codec);
    }

    /**
     * Replaces the target of a new chunk's entry by a cache handle, if the same target turned out to be in the store
     * already.
     */
    @SuppressWarnings("ReferenceEquality") // a shared target needs no replacement
    void releaseKnown(Chunk chunk, int i, Chunk inStore, int j) {
        Object kept = chunk.slot(i);
        Object known = inStore.slot(j);
        if (kept != known
                && kept != null
                && !(kept instanceof CacheHandle<?>)
                && known instanceof CacheHandle<?> handle) {
            chunk.setSlot(i, handle);
        }
    }

    /** Tells the cache that the newest tree does not need this chunk any more. */
    void forget(Chunk chunk) {
        CacheHandle<Chunk> handle = chunk.handle();
        if (handle != null) {
            reader.forget(handle);
        }
    }
}
