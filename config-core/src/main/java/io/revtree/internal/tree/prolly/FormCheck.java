package io.revtree.internal.tree.prolly;

import io.revtree.internal.fault.CorruptObjectException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Check that the chunks of a prolly map end exactly where its keys demand. The chunks' own form is checked whenever
 * they are read (order of keys, links, counts, levels); only their boundaries remain to be checked. It reads the whole
 * map, and keeps one path from the root in memory.
 */
public final class FormCheck {

    private final ChunkLoader<?> loader;
    private final Consumer<String> faults;

    private FormCheck(ChunkLoader<?> loader, Consumer<String> faults) {
        this.loader = loader;
        this.faults = faults;
    }

    /** Reports each fault of the map. Chunks below a damaged one are skipped. Linked values are not read. */
    public static void check(ProllyMap<?> map, Consumer<String> faults) {
        FormCheck check = new FormCheck(map.loader(), faults);
        try {
            Chunk root = map.root();
            if (root != null) {
                check.chunk(root, null, true);
            }
        } catch (CorruptObjectException e) {
            faults.accept(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Checks a chunk and everything below it.
     *
     * @param previous the chunk before this one on the same level
     * @param isLast whether it is the last one of its level
     */
    private void chunk(Chunk chunk, @Nullable Chunk previous, boolean isLast) {
        new ChunkForm(chunk, loader.rules()).checkEnd(isLast, what -> fault(chunk, what));
        if (previous != null && previous.compareKeys(previous.count() - 1, chunk, 0) >= 0) {
            fault(chunk, "its first key is not larger than the last one of the chunk before it");
        }
        if (chunk.level() == 0) {
            for (int i = 0; i < chunk.count(); i++) {
                value(chunk, i);
            }
            return;
        }
        Chunk before = previous == null ? null : lastBelow(previous);
        for (int i = 0; i < chunk.count(); i++) {
            try {
                Chunk child = loader.child(chunk, i);
                chunk(child, before, isLast && i == chunk.count() - 1);
                before = child;
            } catch (CorruptObjectException e) {
                faults.accept(String.valueOf(e.getMessage()));
                before = null;
            }
        }
    }

    private @Nullable Chunk lastBelow(Chunk chunk) {
        try {
            return loader.child(chunk, chunk.count() - 1);
        } catch (CorruptObjectException e) {
            return null;
        }
    }

    private void value(Chunk chunk, int i) {
        if (!chunk.isLinked(i)) {
            try {
                loader.value(chunk, i);
            } catch (CorruptObjectException e) {
                fault(chunk, "the value of entry " + i + " is damaged: " + e.getMessage());
            }
        }
    }

    private void fault(Chunk chunk, String what) {
        faults.accept("Chunk " + chunk.id() + " of level " + chunk.level() + ", with the keys " + chunk.key(0) + " to "
                + chunk.key(chunk.count() - 1) + ": " + what);
    }
}
