package io.revtree.internal.tree.prolly;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Read-ahead for a cursor that visits consecutive entries. Its batches grow up to {@value ChunkLoader#AHEAD_MAX}: so the
 * first entries are cheap, and a long run takes few calls to the store. Not thread-safe.
 */
final class ChunkReadAhead<V extends LeafValue<V>> {

    private final ChunkLoader<V> loader;
    private int ahead = 1;

    /** Result of the last read-ahead below each level, referenced to keep it in memory. */
    private final @Nullable Object[] fetched = new Object[Chunk.LEVEL_MAX + 2];

    ChunkReadAhead(ChunkLoader<V> loader) {
        this.loader = loader;
    }

    /** Moves a cursor to the first entry of the chunk that its entry links to. */
    void enter(ChunkCursor place) {
        if (!loader.isNear(place.chunk(), place.index())) {
            fetchAhead(place);
        }
        place.enter();
    }

    /** Returns the value of an entry. If that is an object of its own, the later ones of the leaf are read with it. */
    V value(Chunk leaf, int i) {
        if (leaf.isLinked(i) && !loader.isNear(leaf, i)) {
            fetched[0] = loader.fetchValues(leaf, i);
        }
        return loader.value(leaf, i);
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
