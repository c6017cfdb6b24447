package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Cursor over the entries of a map on any level, with the path from the root to the entry. It moves only forward, and
 * keeps nothing in memory but the chunks of its path. Not thread-safe.
 */
final class ChunkCursor {

    private final ChunkLoader<?> loader;
    private @Nullable Chunk[] chunks = new Chunk[6];
    private int[] index = new int[6];

    /** Number of chunks above that of the entry. */
    private int depth;

    /** Creates a cursor at the first entry of the root chunk. */
    ChunkCursor(ChunkLoader<?> loader, Chunk root) {
        this.loader = loader;
        this.chunks[0] = root;
    }

    /** Returns whether the cursor has passed the last entry. */
    boolean atEnd() {
        return depth == 0 && index[0] == chunk().count();
    }

    Chunk chunk() {
        return chunkAt(depth);
    }

    int index() {
        return index[depth];
    }

    int level() {
        return chunk().level();
    }

    /** Returns the number of chunks above that of the entry. */
    int depth() {
        return depth;
    }

    /** Returns the chunk of the path at a depth; the root is at 0. */
    Chunk chunkAt(int depth) {
        Chunk chunk = chunks[depth];
        if (chunk == null) {
            throw new IllegalStateException("the cursor's path has no chunk at depth " + depth);
        }
        return chunk;
    }

    /** Returns the index of the entry through which the path leads at a depth. */
    int indexAt(int depth) {
        return index[depth];
    }

    /** Moves to the first entry of the chunk that the entry links to. */
    void enter() {
        Chunk child = loader.child(chunk(), index());
        depth++;
        if (depth == index.length) {
            chunks = Arrays.copyOf(chunks, 2 * depth);
            index = Arrays.copyOf(index, 2 * depth);
        }
        chunks[depth] = child;
        index[depth] = 0;
    }

    /** Moves down to the first entry of a level, which must not be above this one. */
    void descend(int level) {
        while (level() > level) {
            enter();
        }
    }

    /**
     * Moves past the entry and everything below it: to the next one in its chunk, or else to the next one on the level
     * above, and so on.
     */
    void skip() {
        skip(1);
    }

    /** Moves past several entries of the chunk, as {@link #skip()} does. */
    void skip(int count) {
        index[depth] += count;
        while (depth > 0 && index[depth] == chunk().count()) {
            up();
            index[depth]++;
        }
    }

    /** Moves to the first entry of the next chunk on the same level. Returns false, and stays, if there is none. */
    boolean nextChunk() {
        int level = level();
        int commonDepth = depth - 1;
        while (commonDepth >= 0
                && index[commonDepth] + 1 == chunkAt(commonDepth).count()) {
            commonDepth--;
        }
        if (commonDepth < 0) {
            return false;
        }
        while (depth > commonDepth) {
            up();
        }
        index[depth]++;
        descend(level);
        return true;
    }

    /** Returns whether this is the last chunk of its level. */
    boolean inLastChunk() {
        for (int i = 0; i < depth; i++) {
            if (index[i] + 1 < chunkAt(i).count()) {
                return false;
            }
        }
        return true;
    }

    /** Moves forward to a key, as {@link #seek(byte[], int, int, int)} does. */
    boolean seek(Key key, int level) {
        return seek(key.bytes(), 0, key.bytes().length, level);
    }

    /**
     * Moves forward to the first entry of a level whose key is equal or larger.
     *
     * @return false if there is none; the cursor is at the end then
     */
    boolean seek(byte[] key, int from, int to, int level) {
        while (depth > 0 && chunk().compareKey(chunk().count() - 1, key, from, to) < 0) {
            up();
        }
        while (true) {
            int found = chunk().search(key, from, to);
            index[depth] = found < 0 ? -found - 1 : found;
            if (atEnd()) {
                return false;
            }
            if (level() == level) {
                return true;
            }
            enter();
        }
    }

    /** Moves to the last chunk of a level. */
    void seekLastChunk(int level) {
        while (depth > 0) {
            up();
        }
        index[0] = chunk().count() - 1;
        while (level() > level) {
            enter();
            index[depth] = chunk().count() - 1;
        }
    }

    private void up() {
        chunks[depth] = null;
        depth--;
    }
}
