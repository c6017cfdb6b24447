package io.revtree.internal.tree.node;

import io.revtree.store.BlobId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Cache of the {@link ContentId}s of containers down to a depth. Computing one reads all children, and a client that
 * reads a container by pages gets the same one with each page. Thread-safe.
 */
public final class ContainerIds {

    private static final int IDS_MAX = 1_000;

    /** @param whole the id of the container with all levels */
    private record Level(BlobId whole, int depth) {}

    private final Map<Level, BlobId> ids = new ConcurrentHashMap<>();

    /**
     * Returns the hash of the children of a container.
     *
     * @param depth how many levels below each child count; -1 for all
     */
    public BlobId of(Container container, int depth) {
        BlobId whole = ContentId.of(container, -1);
        if (depth < 0) {
            return whole;
        }
        Level level = new Level(whole, depth);
        BlobId id = ids.get(level);
        if (id == null) {
            id = ContentId.of(container, depth);
            if (ids.size() >= IDS_MAX) {
                ids.clear();
            }
            ids.put(level, id);
        }
        return id;
    }
}
