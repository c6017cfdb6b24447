package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.key.Key;
import org.jspecify.annotations.Nullable;

/**
 * A key and its value, as an iteration finds them. The key is copied from its chunk when it is first asked for, because
 * most readers need only the value. Not thread-safe.
 */
public final class MapEntry<V> {

    private final V value;
    private final @Nullable Chunk chunk;
    private final int index;
    private @Nullable Key key;

    /** Creates an entry that is not in a chunk yet. */
    public MapEntry(Key key, V value) {
        this.value = value;
        this.chunk = null;
        this.index = 0;
        this.key = key;
    }

    MapEntry(Chunk chunk, int index, V value) {
        this.value = value;
        this.chunk = chunk;
        this.index = index;
    }

    public Key key() {
        Key known = key;
        if (known == null) {
            if (chunk == null) {
                throw new IllegalStateException("an entry has a key or is in a chunk");
            }
            known = chunk.key(index);
            key = known;
        }
        return known;
    }

    public V value() {
        return value;
    }
}
