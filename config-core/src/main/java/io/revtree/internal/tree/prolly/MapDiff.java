package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The differences of two maps, found by walking both side by side. Both cursors are always behind the same keys. If
 * they are on the same level at links to the same chunk, both skip it with everything below it; otherwise the one on
 * the higher level goes down, or both do. Where the maps are cut differently, the cursors meet again at the next common
 * boundary. Memory: the two paths from the roots. Not thread-safe.
 */
public final class MapDiff<V extends LeafValue<V>> implements Iterator<Difference<V>> {

    /** Number of consecutive entries in one map alone after which more are expected, as after an import. */
    private static final int LONG_RUN = 32;

    private final ChunkLoader<V> loader;
    private final @Nullable ChunkCursor left;
    private final @Nullable ChunkCursor right;
    private @Nullable Difference<V> next;

    /** Differences at lower keys are not wanted and are skipped where possible; null for none. */
    private @Nullable Key least;

    /** Result of the last read-ahead below each level, referenced to keep it in memory. */
    private final @Nullable Object[] fetched = new Object[Chunk.LEVEL_MAX + 1];

    /** The side that alone had the last entries, and their number. */
    private @Nullable ChunkCursor runSide;

    private long runLength;

    /** Reads ahead on that side; null unless the run is long. */
    private @Nullable ChunkReadAhead<V> runReader;

    MapDiff(ChunkLoader<V> loader, @Nullable Chunk left, @Nullable Chunk right) {
        this.loader = loader;
        this.left = left == null ? null : new ChunkCursor(loader, left);
        this.right = right == null ? null : new ChunkCursor(loader, right);
        fetchWhatDiffers();
        next = advance();
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public Difference<V> next() {
        Difference<V> found = next;
        if (found == null) {
            throw new NoSuchElementException();
        }
        next = advance();
        return found;
    }

    /** Skips all differences at lower keys than this one. Whole chunks of them cost nothing. */
    public void skipTo(Key key) {
        least = key;
        while (next != null && next.key().compareTo(key) < 0) {
            next = advance();
        }
    }

    private @Nullable Difference<V> advance() {
        Difference<V> found = null;
        while (found == null) {
            ChunkCursor mine = left == null || left.atEnd() ? null : left;
            ChunkCursor theirs = right == null || right.atEnd() ? null : right;
            if (mine == null && theirs == null) {
                return null;
            }
            if (mine == null || theirs == null) {
                found = alone(mine, theirs);
            } else if (mine.level() != theirs.level()) {
                enter(mine.level() > theirs.level() ? mine : theirs);
            } else if (mine.level() == 0) {
                found = compare(mine, theirs);
            } else {
                int same = same(mine, theirs);
                if (same > 0) {
                    mine.skip(same);
                    theirs.skip(same);
                } else if (endBelowLeast(mine, theirs)) {
                    mine.skip();
                    theirs.skip();
                } else {
                    mine.enter();
                    theirs.enter();
                    fetchWhatDiffers();
                }
            }
        }
        return found;
    }

    /** Returns how many entries from here on have the same targets on both sides, as far as a quick look shows. */
    private static int same(ChunkCursor mine, ChunkCursor theirs) {
        if (mine.index() == theirs.index() && mine.chunk().sharesKeys(theirs.chunk())) {
            return mine.chunk().nextOtherLink(mine.index(), theirs.chunk()) - mine.index();
        }
        return mine.chunk().leadsToSame(mine.index(), theirs.chunk(), theirs.index()) ? 1 : 0;
    }

    /** Returns whether both entries end with the same key and that key is lower than the wanted ones. */
    private boolean endBelowLeast(ChunkCursor mine, ChunkCursor theirs) {
        Key key = least;
        return key != null
                && mine.chunk().compareKey(mine.index(), key.bytes(), 0, key.bytes().length) < 0
                && mine.chunk().compareKeys(mine.index(), theirs.chunk(), theirs.index()) == 0;
    }

    /** Returns the next difference after one map has ended: all remaining entries of the other map differ. */
    private Difference<V> alone(@Nullable ChunkCursor mine, @Nullable ChunkCursor theirs) {
        if (mine != null) {
            descend(mine);
            return only(mine, true);
        }
        if (theirs == null) {
            throw new IllegalStateException("both maps have ended");
        }
        descend(theirs);
        return only(theirs, false);
    }

    private void descend(ChunkCursor side) {
        while (side.level() > 0) {
            enter(side);
        }
    }

    private void enter(ChunkCursor side) {
        if (runReader != null && side == runSide) {
            runReader.enter(side);
        } else {
            side.enter();
        }
    }

    /** Counts an entry that only one side has, or with null one that both have. */
    private void countInRun(@Nullable ChunkCursor side) {
        if (side != runSide) {
            runSide = side;
            runLength = 0;
            runReader = null;
        }
        if (side != null && ++runLength == LONG_RUN) {
            runReader = new ChunkReadAhead<>(loader);
        }
    }

    private @Nullable Difference<V> compare(ChunkCursor mine, ChunkCursor theirs) {
        int equal = mine.chunk().equalEntries(mine.index(), theirs.chunk(), theirs.index());
        if (equal > 0) {
            countInRun(null);
            mine.skip(equal);
            theirs.skip(equal);
            return null;
        }
        int order = mine.chunk().compareKeys(mine.index(), theirs.chunk(), theirs.index());
        if (order != 0) {
            return only(order < 0 ? mine : theirs, order < 0);
        }
        countInRun(null);
        Difference<V> found = new Difference<>(
                mine.chunk().key(mine.index()),
                loader.value(mine.chunk(), mine.index()),
                loader.value(theirs.chunk(), theirs.index()));
        mine.skip();
        theirs.skip();
        return found;
    }

    private Difference<V> only(ChunkCursor place, boolean isLeft) {
        countInRun(place);
        V value = runReader == null
                ? loader.value(place.chunk(), place.index())
                : runReader.value(place.chunk(), place.index());
        Difference<V> found =
                new Difference<>(place.chunk().key(place.index()), isLeft ? value : null, isLeft ? null : value);
        place.skip();
        return found;
    }

    /** Reads, with one call to the store, the chunks that only one of the two chunks just entered links to. */
    private void fetchWhatDiffers() {
        if (left == null || right == null || left.level() != right.level() || left.level() == 0) {
            return;
        }
        Chunk mine = left.chunk();
        Chunk theirs = right.chunk();
        List<ChunkLoader.Absent> absent = new ArrayList<>(0);
        if (mine.sharesKeys(theirs)) {
            for (int i = mine.nextOtherLink(0, theirs); i < mine.count(); i = mine.nextOtherLink(i + 1, theirs)) {
                addIfAbsent(mine, i, absent);
                addIfAbsent(theirs, i, absent);
            }
        } else {
            addAbsent(mine, theirs, absent);
        }
        if (absent.size() > 1) {
            fetched[mine.level()] = loader.fetch(absent);
        }
    }

    private void addAbsent(Chunk mine, Chunk theirs, List<ChunkLoader.Absent> absent) {
        int i = 0;
        int j = 0;
        while (i < mine.count() || j < theirs.count()) {
            int order = i == mine.count() ? 1 : j == theirs.count() ? -1 : mine.compareKeys(i, theirs, j);
            if (order != 0 || !mine.leadsToSame(i, theirs, j)) {
                if (order <= 0) {
                    addIfAbsent(mine, i, absent);
                }
                if (order >= 0) {
                    addIfAbsent(theirs, j, absent);
                }
            }
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
    }

    private void addIfAbsent(Chunk chunk, int i, List<ChunkLoader.Absent> absent) {
        if (!loader.isNear(chunk, i)) {
            absent.add(new ChunkLoader.Absent(chunk, i));
        }
    }
}
