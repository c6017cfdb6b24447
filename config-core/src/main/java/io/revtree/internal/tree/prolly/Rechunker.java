package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to a prolly tree. The result is, chunk by chunk, what building the map from scratch would give, at a
 * cost that follows the changes and not the size of the map.
 *
 * <p>A level is a sequence of entries in key order, cut into chunks. The level above is the sequence of the chunks'
 * last keys. So a change of one level, as a list of keys set and keys removed, results in such a list for the level
 * above, and one procedure serves all levels. It gives the cut that the format demands, for these reasons:
 *
 * <ol>
 *   <li><em>The cut has no memory.</em> Whether a chunk ends after an entry depends only on the number of entries since
 *       the last boundary and on the entry's key. So after a boundary, equal keys are cut alike, whatever came before.
 *   <li><em>An untouched chunk begins and ends at boundaries of the new cut</em>, if the chunk before it does. A chunk
 *       that is not the last of its level ended because of its keys alone. The last one may have ended only because the
 *       level did; it is touched by whatever is added behind it.
 *   <li><em>A run begins at the old chunk that holds the first changed key</em> (the last chunk, for a key beyond all).
 *       By step 2 its beginning is a boundary in both cuts. From there the entries of the old chunks, merged with the
 *       changes, are cut anew.
 *   <li><em>A run ends where an old chunk ends and the new cut has a boundary too</em>, which shows in the draft being
 *       empty. By step 1 the cut continues as the old one did, up to the next changed key, where step 3 applies again.
 *       Or the run ends with the level; then the rest of the draft is the last chunk.
 *   <li><em>A value moves no boundary.</em> If the only change in a chunk is the target of an existing key, the chunk
 *       is rewritten in place.
 *   <li><em>The top.</em> Above the old root there are no old chunks: the level is cut from the chunks created below.
 *       The lowest level that consists of one chunk is the root. So a chunk with a single entry is not a root, but its
 *       target is.
 * </ol>
 *
 * <p>A run crosses few chunks: after a change, the old and the new cut meet at the first key that can end a chunk in
 * both, with enough entries since the last boundary on both sides.
 */
final class Rechunker {

    private final ChunkLoader<?> loader;

    Rechunker(ChunkLoader<?> loader) {
        this.loader = loader;
    }

    /** A new target for a key of some level, or null to remove the key. */
    record Change(Key key, @Nullable EntryValue target) {}

    /**
     * Replaces the target of one existing key, which is the most common change. Returns the new root, or null if there
     * is no such key.
     */
    @Nullable
    Chunk update(Chunk chunk, Key key, EntryValue target) {
        int found = chunk.search(key);
        if (chunk.level() == 0) {
            if (found < 0) {
                return null;
            }
            return chunk.leadsTo(found, target) ? chunk : chunk.with(found, target);
        }
        int i = found < 0 ? -found - 1 : found;
        if (i == chunk.count()) {
            return null;
        }
        Chunk child = loader.child(chunk, i);
        Chunk changed = update(child, key, target);
        if (changed == null || changed == child) {
            return changed == null ? null : chunk;
        }
        return chunk.with(i, EntryValue.chunk(changed));
    }

    /**
     * Applies changes to a map.
     *
     * @param root the old root, or null for the empty map
     * @param changes in strictly ascending order of their keys
     * @return the new root; null for the empty map, and the same root if nothing changed
     */
    @Nullable
    Chunk apply(@Nullable Chunk root, List<Change> changes) {
        Chunk old = root;
        List<Change> pending = changes;
        for (int level = 0; ; level++) {
            if (old != null) {
                pending = rewrite(old, level, pending);
                if (pending.isEmpty()) {
                    return root;
                }
                if (old.level() == level) {
                    old = null;
                }
            } else {
                // 6. Above the old root there are no old chunks.
                pending.removeIf(change -> change.target() == null);
                if (pending.isEmpty()) {
                    return null;
                }
                if (level > 0 && pending.size() == 1) {
                    return lowestRoot(pending.get(0));
                }
                pending = build(level, pending);
            }
        }
    }

    private Chunk lowestRoot(Change top) {
        EntryValue target = top.target();
        if (target == null || !(target.slot() instanceof Chunk root)) {
            throw new IllegalStateException("above level 0, targets are chunks");
        }
        while (root.level() > 0 && root.count() == 1) {
            root = loader.child(root, 0);
        }
        return root;
    }

    /** Cuts a new level into chunks, and returns the changes for the level above. */
    private List<Change> build(int level, List<Change> entries) {
        List<Chunk> created = new ArrayList<>();
        ChunkSplitter splitter = new ChunkSplitter(loader.rules(), level, created);
        for (Change entry : entries) {
            EntryValue target = entry.target();
            if (target != null) {
                splitter.add(entry.key(), target);
            }
        }
        splitter.finish();
        List<Change> above = new ArrayList<>(created.size());
        replace(List.of(), created, above);
        return above;
    }

    /** Applies the changes of one level, and returns those for the level above. */
    private List<Change> rewrite(Chunk root, int level, List<Change> changes) {
        List<Change> above = new ArrayList<>();
        ChunkCursor cursor = new ChunkCursor(loader, root);
        int next = 0;
        while (next < changes.size()) {
            // 3. The run begins at the chunk that holds the next changed key.
            if (!cursor.seek(changes.get(next).key(), level)) {
                cursor.seekLastChunk(level);
            }
            Chunk chunk = cursor.chunk();
            int end = endOfChanges(changes, next, cursor);
            Change only = onlyUpdate(chunk, changes, next, end);
            if (only != null) {
                // 5. A value moves no boundary.
                next = end;
                EntryValue target = only.target();
                int i = chunk.search(only.key());
                if (target != null && !chunk.leadsTo(i, target)) {
                    above.add(new Change(chunk.key(chunk.count() - 1), EntryValue.chunk(chunk.with(i, target))));
                }
            } else if (changesNothing(chunk, changes, next, end)) {
                next = end;
            } else {
                next = run(cursor, changes, next, above);
            }
        }
        return above;
    }

    /**
     * Cuts anew from the cursor's chunk on, until the old and the new cut meet. Returns the index of the first change
     * after the run.
     */
    private int run(ChunkCursor cursor, List<Change> changes, int first, List<Change> above) {
        List<Key> removed = new ArrayList<>();
        List<Chunk> created = new ArrayList<>();
        ChunkSplitter splitter = new ChunkSplitter(loader.rules(), cursor.level(), created);
        int next = first;
        do {
            int end = endOfChanges(changes, next, cursor);
            merge(cursor.chunk(), changes, next, end, splitter);
            next = end;
            removed.add(cursor.chunk().key(cursor.chunk().count() - 1));
            // 4. The cuts meet where a chunk ends in both.
        } while (!splitter.isEmpty() && cursor.nextChunk());
        splitter.finish();
        replace(removed, created, above);
        return next;
    }

    /**
     * Returns the index after the last change that belongs to the cursor's chunk. The last chunk of a level takes all
     * remaining ones.
     */
    private static int endOfChanges(List<Change> changes, int from, ChunkCursor cursor) {
        if (cursor.inLastChunk()) {
            return changes.size();
        }
        Chunk chunk = cursor.chunk();
        int end = from;
        while (end < changes.size() && compareLast(chunk, changes.get(end).key()) >= 0) {
            end++;
        }
        return end;
    }

    private static int compareLast(Chunk chunk, Key key) {
        return chunk.compareKey(chunk.count() - 1, key.bytes(), 0, key.bytes().length);
    }

    /** Returns the change if it is the only one in the chunk and sets the target of an existing key; otherwise null. */
    private static @Nullable Change onlyUpdate(Chunk chunk, List<Change> changes, int from, int to) {
        Change change = changes.get(from);
        return to - from == 1 && change.target() != null && chunk.search(change.key()) >= 0 ? change : null;
    }

    private static boolean changesNothing(Chunk chunk, List<Change> changes, int from, int to) {
        for (int c = from; c < to; c++) {
            EntryValue target = changes.get(c).target();
            int i = chunk.search(changes.get(c).key());
            if (i >= 0 ? target == null || !chunk.leadsTo(i, target) : target != null) {
                return false;
            }
        }
        return true;
    }

    private static void merge(Chunk chunk, List<Change> changes, int from, int to, ChunkSplitter splitter) {
        int next = from;
        for (int i = 0; i < chunk.count(); i++) {
            int order = 1;
            while (next < to) {
                Change change = changes.get(next);
                order = chunk.compareKey(
                        i, change.key().bytes(), 0, change.key().bytes().length);
                if (order <= 0) {
                    break;
                }
                insert(change, splitter);
                next++;
            }
            if (next == to || order != 0) {
                splitter.add(chunk, i);
            } else {
                EntryValue target = changes.get(next).target();
                if (target != null) {
                    splitter.add(chunk, i, target);
                }
                next++;
            }
        }
        for (; next < to; next++) {
            insert(changes.get(next), splitter);
        }
    }

    private static void insert(Change change, ChunkSplitter splitter) {
        EntryValue target = change.target();
        if (target != null) {
            splitter.add(change.key(), target);
        }
    }

    /** Adds the changes for the level above, after the chunks with some last keys were replaced by new chunks. */
    private static void replace(List<Key> removed, List<Chunk> created, List<Change> above) {
        int next = 0;
        for (Chunk chunk : created) {
            Key last = chunk.key(chunk.count() - 1);
            for (; next < removed.size() && removed.get(next).compareTo(last) <= 0; next++) {
                if (!removed.get(next).equals(last)) {
                    above.add(new Change(removed.get(next), null));
                }
            }
            above.add(new Change(last, EntryValue.chunk(chunk)));
        }
        for (; next < removed.size(); next++) {
            above.add(new Change(removed.get(next), null));
        }
    }
}
