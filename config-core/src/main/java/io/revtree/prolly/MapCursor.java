package io.revtree.prolly;

import io.revtree.schema.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cursor over the entries of a map in ascending order of their keys. It keeps only the chunks of its path in memory,
 * and reads ahead in batches that grow up to {@value ChunkLoader#AHEAD_MAX}: so the first entries of a large map are
 * cheap, and reading all of it takes few calls. Not thread-safe.
 */
public final class MapCursor<V extends LeafValue<V>> {

    private final ChunkLoader<V> loader;
    private final @Nullable ChunkCursor place;
    private boolean started;
    private int ahead = 1;

    /** Result of the last read-ahead below each level, referenced to keep it in memory. */
    private final @Nullable Object[] fetched = new Object[Chunk.LEVEL_MAX + 2];

    /**
     * Creates a cursor before the first entry whose key is larger than {@code from}, or also equal if
     * {@code inclusive}.
     */
    MapCursor(ChunkLoader<V> loader, @Nullable Chunk root, @Nullable Key from, boolean inclusive) {
        this.loader = loader;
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
            if (!loader.isNear(place.chunk(), place.index())) {
                fetchAhead(place);
            }
            place.enter();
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
        return value(here.chunk(), here.index());
    }

    private V value(Chunk leaf, int i) {
        if (leaf.isLinked(i) && !loader.isNear(leaf, i)) {
            fetched[0] = loader.fetchValues(leaf, i);
        }
        return loader.value(leaf, i);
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
                action.accept(new MapEntry<>(leaf, i, value(leaf, i)));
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

    /** Reads the chunk below the entry, and some of those that follow it on its level. */
    private void fetchAhead(ChunkCursor from) {
        if (ahead > 1) {
            List<ChunkLoader.Absent> absent = new ArrayList<>();
            addAbsent(from.chunk(), from.index(), ahead, absent);
            if (from.depth() > 0 && absent.size() < ahead) {
                addBelowSiblings(from.chunkAt(from.depth() - 1), from.indexAt(from.depth() - 1) + 1, absent);
            }
            fetched[from.level()] = loader.fetch(absent);
        }
        ahead = Math.min(4 * ahead, ChunkLoader.AHEAD_MAX);
    }

    private void addBelowSiblings(Chunk above, int first, List<ChunkLoader.Absent> absent) {
        int enough = (ahead - absent.size()) / loader.rules().inner().min() + 1;
        List<ChunkLoader.Absent> siblings = new ArrayList<>();
        addAbsent(above, first, enough, siblings);
        if (!siblings.isEmpty()) {
            fetched[above.level()] = loader.fetch(siblings);
        }
        int last = Math.min(above.count(), first + enough);
        for (int i = first; i < last && absent.size() < ahead; i++) {
            addAbsent(loader.child(above, i), 0, ahead, absent);
        }
    }

    private void addAbsent(Chunk chunk, int from, int most, List<ChunkLoader.Absent> absent) {
        for (int i = from; i < chunk.count() && absent.size() < most; i++) {
            if (!loader.isNear(chunk, i)) {
                absent.add(new ChunkLoader.Absent(chunk, i));
            }
        }
    }
}
