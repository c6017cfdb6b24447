package io.revtree.internal.tree.prolly;

import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/**
 * A value of a map: a hashed node, whose bytes and id are settled. It is stored inside the chunk or as an object of its
 * own that the chunk links to, depending only on its content.
 *
 * @param <V> the implementing type
 */
public interface LeafValue<V extends LeafValue<V>> {

    /** Greatest size of a body that is stored inside a chunk. */
    int INSIDE_BYTES_MAX = 192;

    /** Returns the body to store inside the chunk, or null if the value is linked. Callers must not change it. */
    byte @Nullable [] insideBody();

    /** Returns the id of the value's object; only called if {@link #insideBody} is null. */
    BlobId linkId();

    /**
     * Adds the value's own object and everything that it links to to a batch, except objects that the old value of the
     * same key has too. Only called if {@link #insideBody} is null and the ids differ.
     *
     * @param base the value of the same key in a tree that is in the store, or null if there is none
     */
    void collectNew(@Nullable V base, ObjectBatch batch);
}
