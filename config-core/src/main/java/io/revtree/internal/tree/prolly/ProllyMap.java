package io.revtree.internal.tree.prolly;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.wire.ByteReader;
import io.revtree.internal.tree.object.CacheHandle;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.store.BlobId;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map from keys to values, stored as a prolly tree. A change returns a new map that shares
 * unchanged chunks. Equal maps with equal rules are equal objects, whatever their history. Chunks are read from the
 * store when they are needed. Thread-safe.
 *
 * <p>The map keeps changes in memory that are not written yet; stored data is kept by the cache alone. Every method
 * that reads can throw {@link CorruptObjectException} for a damaged store, and {@link io.revtree.store.StoreException}
 * if the store cannot be reached.
 *
 * @param <V> the type of the values
 */
public final class ProllyMap<V extends LeafValue<V>> {

    private static final VarHandle ROOT = MethodHandles.arrayElementVarHandle(Object[].class);

    private final ChunkLoader<V> loader;

    /**
     * One slot. It holds null for the empty map; the root chunk, if it is stored inside its node or is not in the store
     * yet; otherwise its id, and after the first use a {@link CacheHandle}.
     */
    private final @Nullable Object[] root;

    private ProllyMap(ChunkLoader<V> loader, @Nullable Object root) {
        this.loader = loader;
        this.root = new Object[] {root};
    }

    public static <V extends LeafValue<V>> ProllyMap<V> empty(ChunkLoader<V> loader) {
        return new ProllyMap<>(loader, null);
    }

    /**
     * Returns the map whose root chunk is stored inside its node.
     *
     * @param body the array with the chunk's body, from {@code from} to before {@code to}; it is copied
     * @param links the links of the chunk
     * @throws CorruptObjectException if this is not a chunk that may be stored inside
     */
    public static <V extends LeafValue<V>> ProllyMap<V> inside(
            ChunkLoader<V> loader, byte[] body, int from, int to, List<BlobId> links) {
        Chunk root = ChunkParser.ofInside(body, from, to, links, loader.rules());
        return new ProllyMap<>(loader, checkedRoot(root));
    }

    /** Returns the map whose root chunk is an object. It is read when it is needed. */
    public static <V extends LeafValue<V>> ProllyMap<V> linked(ChunkLoader<V> loader, BlobId id) {
        return new ProllyMap<>(loader, id);
    }

    /**
     * Returns the number of links that the body of a chunk needs, for callers that pass them to {@link #inside}.
     *
     * @throws CorruptObjectException if the bytes are not the body of a chunk
     */
    public static int linksTakenBy(byte[] body, int from, int to) {
        ByteReader reader = new ByteReader(body, from, to);
        boolean inner = reader.u8() > 0;
        int count = reader.length();
        int links = 0;
        for (int i = 0; i < count; i++) {
            reader.skip(reader.length());
            long word = reader.uvarint();
            if (inner || word == 0) {
                links++;
            } else {
                reader.skip((int) Math.min(word - 1, Integer.MAX_VALUE));
            }
        }
        reader.expectEnd();
        return links;
    }

    private static Chunk checkedRoot(Chunk root) {
        if (root.level() > 0 && root.count() == 1) {
            throw new CorruptObjectException("A root chunk of level " + root.level() + " has a single entry");
        }
        return root;
    }

    public ChunkLoader<V> loader() {
        return loader;
    }

    public boolean isEmpty() {
        return slot() == null;
    }

    /** Returns the number of keys. */
    public long size() {
        Chunk chunk = root();
        return chunk == null ? 0 : chunk.size();
    }

    /** Returns the value of a key, or null if there is none. */
    public @Nullable V get(Key key) {
        Chunk leaf = leafFor(key);
        int found = leaf == null ? -1 : leaf.find(key);
        return leaf == null || found < 0 ? null : loader.value(leaf, found);
    }

    /** Returns whether a key has a value, without reading that value. */
    public boolean contains(Key key) {
        Chunk leaf = leafFor(key);
        return leaf != null && leaf.find(key) >= 0;
    }

    /** Passes on the keys in order, without reading values. Each damaged chunk is reported and skipped. */
    public void forEachReadableKey(Consumer<Key> keys, Runnable damaged) {
        keysBelow(this::root, keys, damaged);
    }

    private void keysBelow(Supplier<@Nullable Chunk> lookup, Consumer<Key> keys, Runnable damaged) {
        Chunk chunk;
        try {
            chunk = lookup.get();
        } catch (CorruptObjectException e) {
            damaged.run();
            return;
        }
        for (int i = 0; chunk != null && i < chunk.count(); i++) {
            int entry = i;
            if (chunk.level() == 0) {
                keys.accept(chunk.key(entry));
            } else {
                keysBelow(() -> loader.child(chunk, entry), keys, damaged);
            }
        }
    }

    /** Returns the only leaf that can have a key; null if the key is behind all leaves. */
    private @Nullable Chunk leafFor(Key key) {
        Chunk chunk = root();
        while (chunk != null && chunk.level() > 0) {
            int found = chunk.search(key);
            int i = found < 0 ? -found - 1 : found;
            chunk = i == chunk.count() ? null : loader.child(chunk, i);
        }
        return chunk;
    }

    /** Returns the number of smaller keys. */
    public long rank(Key key) {
        Chunk chunk = root();
        long smaller = 0;
        while (chunk != null) {
            int found = chunk.search(key);
            int i = found < 0 ? -found - 1 : found;
            if (chunk.level() == 0) {
                return smaller + i;
            }
            for (int before = 0; before < i; before++) {
                smaller += chunk.sizeOf(before);
            }
            chunk = i == chunk.count() ? null : loader.child(chunk, i);
        }
        return smaller;
    }

    /** Returns a cursor over all entries, in ascending order. */
    public MapCursor<V> cursor() {
        return new MapCursor<>(loader, root(), null, true);
    }

    /** Returns a cursor over the entries with this key and larger ones, in ascending order. */
    public MapCursor<V> cursorFrom(Key first) {
        return new MapCursor<>(loader, root(), first, true);
    }

    /** Returns a cursor over the entries with larger keys, in ascending order. */
    public MapCursor<V> cursorAfter(Key passed) {
        return new MapCursor<>(loader, root(), passed, false);
    }

    /**
     * Applies edits to the map.
     *
     * @param edits in strictly ascending order of their keys
     * @return the changed map, or this map if nothing changed
     * @throws IllegalArgumentException if the edits are not in ascending order
     */
    public ProllyMap<V> apply(List<MapEdit<V>> edits) {
        Rechunker rechunk = new Rechunker(loader);
        Chunk before = root();
        if (edits.size() == 1 && before != null && edits.get(0).value() != null) {
            Chunk after = rechunk.update(
                    before, edits.get(0).key(), EntryValue.value(edits.get(0).value()));
            if (after != null) {
                return with(before, after);
            }
        }
        List<Rechunker.Change> changes = new ArrayList<>(edits.size());
        Key last = null;
        for (MapEdit<V> edit : edits) {
            if (last != null && last.compareTo(edit.key()) >= 0) {
                throw new IllegalArgumentException("edits must ascend: " + edit.key() + " follows " + last);
            }
            last = edit.key();
            V value = edit.value();
            changes.add(new Rechunker.Change(last, value == null ? null : EntryValue.value(value)));
        }
        return with(before, rechunk.apply(before, changes));
    }

    private ProllyMap<V> with(@Nullable Chunk before, @Nullable Chunk after) {
        return after == before ? this : new ProllyMap<>(loader, after);
    }

    /**
     * Returns the differences between this map and another, in ascending order of the keys. It is lazy, and skips equal
     * subtrees.
     */
    public MapDiff<V> diff(ProllyMap<V> other) {
        return isSameAs(other) ? new MapDiff<>(loader, null, null) : new MapDiff<>(loader, root(), other.root());
    }

    /** Returns whether both maps have the same keys and values. Reads nothing from the store. */
    public boolean isSameAs(ProllyMap<V> other) {
        if (this == other || isEmpty() || other.isEmpty()) {
            return this == other || (isEmpty() && other.isEmpty());
        }
        if (slot() instanceof Chunk mine && other.slot() instanceof Chunk theirs) {
            return Arrays.equals(mine.stored(), theirs.stored());
        }
        return rootId().equals(other.rootId());
    }

    /**
     * Returns how the root chunk is stored: inside its node or as an object.
     *
     * @throws IllegalStateException if the map is empty; a node does not mention an empty map
     */
    public RootLocation rootLocation() {
        Object slot = slot();
        if (slot == null) {
            throw new IllegalStateException("an empty container has no root");
        }
        return slot instanceof Chunk chunk ? chunk.rootLocation() : new RootLocation.Linked(rootId());
    }

    /**
     * Adds the objects of this map to a batch, except those that are at the same place in another map: chunks, and
     * linked values with everything below them. A root chunk that is stored inside its node is not an object, but what
     * it links to is.
     *
     * @param base a map that is completely in the store, or null if there is none
     */
    public void collectNew(@Nullable ProllyMap<V> base, ObjectBatch batch) {
        Chunk mine = root();
        if (mine == null) {
            return;
        }
        if (base != null && isSameAs(base)) {
            // The same map turned out to be in the store: this one need not keep it in memory.
            if (slot() instanceof Chunk && base.slot() instanceof CacheHandle<?> handle) {
                ROOT.setRelease(root, 0, handle);
            }
            return;
        }
        new NewObjects<>(loader, base == null ? null : base.root(), batch).collect(mine);
        if (!mine.fitsInside()) {
            batch.onStored(() -> {
                CacheHandle<Chunk> handle = mine.handle();
                if (handle != null) {
                    ROOT.setRelease(root, 0, handle);
                }
            });
        }
    }

    /**
     * Returns the root chunk if it is stored inside its node, or null if it is an object; only for maps that were just
     * read.
     */
    public @Nullable ChunkForm insideForm() {
        return slot() instanceof Chunk chunk ? new ChunkForm(chunk, loader.rules()) : null;
    }

    /** Returns the root chunk, or null if the map is empty. */
    @Nullable
    Chunk root() {
        Object slot = slot();
        if (slot == null || slot instanceof Chunk) {
            return (Chunk) slot;
        }
        if (slot instanceof CacheHandle<?> handle && loader.reader().recall(handle) instanceof Chunk chunk) {
            return chunk;
        }
        BlobId id = rootId();
        Chunk chunk = checkedRoot(loader.chunk(id));
        if (chunk.fitsInside()) {
            throw new CorruptObjectException(
                    "Root chunk " + id + " is an object, but so small that it should stand inside its node");
        }
        CacheHandle<Chunk> handle = chunk.handle();
        if (handle != null) {
            ROOT.setRelease(root, 0, handle);
        }
        return chunk;
    }

    private @Nullable Object slot() {
        return ROOT.getAcquire(root, 0);
    }

    private BlobId rootId() {
        Object slot = slot();
        if (slot instanceof BlobId id) {
            return id;
        }
        if (slot instanceof CacheHandle<?> handle) {
            return handle.id();
        }
        if (slot instanceof Chunk chunk) {
            return chunk.id();
        }
        throw new IllegalStateException("an empty container has no root");
    }
}
