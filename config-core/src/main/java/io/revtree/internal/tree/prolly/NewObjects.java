package io.revtree.internal.tree.prolly;

import io.revtree.internal.tree.object.ObjectBatch;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects of one map that another map, which is in the store already, lacks at the same place. It walks
 * both maps, and never relies on a memory of what was written once, because that may have been deleted meanwhile.
 *
 * <p>Chunks that were derived from each other share their keys, and are compared entry by entry. For others, the entry
 * is searched in the other map by level and key.
 */
final class NewObjects<V extends LeafValue<V>> {

    private final ChunkLoader<V> loader;
    private final @Nullable Chunk base;
    private final ObjectBatch batch;

    /** A cursor in the other map for each level, which moves forward with the walk. */
    private final @Nullable ChunkCursor[] cursors;

    NewObjects(ChunkLoader<V> loader, @Nullable Chunk base, ObjectBatch batch) {
        this.loader = loader;
        this.base = base;
        this.batch = batch;
        this.cursors = new ChunkCursor[base == null ? 0 : base.level() + 1];
    }

    /** Adds the new objects from the root on. The roots of both maps must differ. */
    void collect(Chunk root) {
        if (isBelowBaseRoot(root)) {
            return;
        }
        collect(root, base != null && base.level() == root.level() ? base : null, !root.fitsInside());
    }

    /**
     * Adds a new chunk and the new objects below it.
     *
     * @param twin the chunk at the same place in the other map, if it is known
     */
    private void collect(Chunk chunk, @Nullable Chunk twin, boolean isObject) {
        Chunk aligned = twin != null && chunk.sharesKeys(twin) ? twin : null;
        if (aligned == null) {
            for (int i = 0; i < chunk.count(); i++) {
                if (chunk.isLinked(i)) {
                    search(chunk, i);
                }
            }
        } else if (chunk.linkCount() > 0) {
            collectAligned(chunk, aligned);
        }
        // The objects below come first in the batch's actions; then this chunk can release them.
        if (isObject) {
            batch.add(chunk.id(), chunk.stored());
        }
        batch.onStored(() -> {
            loader.releaseToCache(chunk, aligned, isObject);
            if (twin != null) {
                loader.forget(twin);
            }
        });
    }

    private void collectAligned(Chunk chunk, Chunk twin) {
        int other = chunk.level() == 0 ? 0 : chunk.nextOtherLink(0, twin);
        for (int i = 0; i < chunk.count(); i++) {
            if (chunk.level() == 0) {
                if (chunk.isLinked(i)) {
                    visit(chunk, i, twin, i);
                }
            } else if (i < other) {
                loader.releaseKnown(chunk, i, twin, i);
            } else {
                visit(chunk, i, twin, i);
                other = chunk.nextOtherLink(i + 1, twin);
            }
        }
    }

    /** Looks for the other map's entry with the same level and key. */
    private void search(Chunk chunk, int i) {
        if (base != null && chunk.level() <= base.level()) {
            ChunkCursor cursor = cursor(chunk.level());
            if (!cursor.atEnd()
                    && cursor.seek(chunk.stored(), chunk.keyFrom(i), chunk.keyTo(i), chunk.level())
                    && cursor.chunk().compareKeys(cursor.index(), chunk, i) == 0) {
                visit(chunk, i, cursor.chunk(), cursor.index());
                return;
            }
        } else if (isRootOfBase(chunk, i)) {
            return;
        }
        visit(chunk, i, null, 0);
    }

    /**
     * Returns whether this root is a chunk somewhere below the other map's root: the map shrank to a part of itself.
     */
    private boolean isBelowBaseRoot(Chunk root) {
        if (base == null || root.level() >= base.level() || root.fitsInside()) {
            return false;
        }
        int last = root.count() - 1;
        ChunkCursor cursor = cursor(root.level() + 1);
        return cursor.seek(root.stored(), root.keyFrom(last), root.keyTo(last), root.level() + 1)
                && cursor.chunk().linkOf(cursor.index()).equals(root.id());
    }

    private ChunkCursor cursor(int level) {
        ChunkCursor cursor = cursors[level];
        if (cursor == null && base != null) {
            cursor = new ChunkCursor(loader, base);
            cursors[level] = cursor;
        }
        if (cursor == null) {
            throw new IllegalStateException("there is no other map");
        }
        return cursor;
    }

    /** Returns whether an entry leads to the whole other map, to whose root no entry of that map leads. */
    private boolean isRootOfBase(Chunk chunk, int i) {
        return base != null
                && chunk.level() == base.level() + 1
                && !base.fitsInside()
                && chunk.linkOf(i).equals(base.id());
    }

    /** Adds the new objects below an entry. The other map has another target at this place, or none. */
    private void visit(Chunk chunk, int i, @Nullable Chunk other, int j) {
        if (other != null && chunk.leadsToSame(i, other, j)) {
            loader.releaseKnown(chunk, i, other, j);
            return;
        }
        if (chunk.level() == 0) {
            loader.value(chunk, i).collectNew(other == null ? null : loader.value(other, j), batch);
        } else {
            collect(loader.child(chunk, i), other == null ? null : loader.child(other, j), true);
        }
    }
}
