package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cursor over the entries of a map in ascending order of their keys. It keeps only the chunks of its path in memory,
 * and {@linkplain ChunkReadAhead reads ahead}. Not thread-safe.
 */
public final class MapCursor<V extends LeafValue<V>> {

    private final ChunkReadAhead<V> reader;
    private final @Nullable ChunkCursor place;
    private boolean started;

    /**
     * Creates a cursor before the first entry whose key is larger than {@code from}, or also equal if
     * {@code inclusive}.
     */
    MapCursor(ChunkLoader<V> loader, @Nullable Chunk root, @Nullable Key from, boolean inclusive) {
        this.reader = new ChunkReadAhead<>(loader);
        this.place = root == null ? null : new ChunkCursor(loader, root);
        if (place != null && from != null) {
            started = true;
            if (place.seek(from, 0)) {
                boolean exact = place.chunk().compareKey(place.index(), from.bytes(), 0, from.bytes().length) == 0;
                started = exact && !inclusive;
            }
        }
    }

    /**
     * Moves to the next entry; the first call moves to the first one.
     *
     * @return false if there is none
     */
    public boolean next() {
        if (place == null || place.atEnd()) {
            return false;
        }
        if (started) {
            place.skip();
        }
        started = true;
        if (place.atEnd()) {
            return false;
        }
        while (place.level() > 0) {
            reader.enter(place);
        }
        return true;
    }

    /** Returns the key of the entry. */
    public Key key() {
        ChunkCursor here = here();
        return here.chunk().key(here.index());
    }

    /** Returns the value of the entry. */
    public V value() {
        ChunkCursor here = here();
        return reader.value(here.chunk(), here.index());
    }

    /** Returns the entry, which stays as it is when the cursor moves on. */
    public MapEntry<V> entry() {
        ChunkCursor here = here();
        return new MapEntry<>(here.chunk(), here.index(), value());
    }

    /**
     * Passes all further entries to an action. It goes through whole chunks, so that the processor can fetch the next
     * values from memory meanwhile.
     */
    public void forEachRemaining(Consumer<? super MapEntry<V>> action) {
        while (next()) {
            ChunkCursor here = here();
            Chunk leaf = here.chunk();
            int first = here.index();
            for (int i = first; i < leaf.count(); i++) {
                action.accept(new MapEntry<>(leaf, i, reader.value(leaf, i)));
            }
            here.skip(leaf.count() - 1 - first);
        }
    }

    private ChunkCursor here() {
        if (place == null || !started || place.atEnd()) {
            throw new IllegalStateException("the cursor is not at an entry");
        }
        return place;
    }
}
