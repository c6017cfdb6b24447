package io.revtree.internal.tree.object;

/**
 * Decoder for one kind of stored object. The cache finds objects by id and decoder (by identity): so there must be one
 * instance for each type of result, and one stored object can be decoded in several ways.
 *
 * @param <T> the type of the result, which must look immutable from outside
 */
public interface ObjectDecoder<T> {

    /** Returns the kind of object that this decodes. */
    ObjectKind kind();

    /**
     * Decodes an object of that kind.
     *
     * @throws io.revtree.internal.fault.CorruptObjectException if its body or links are wrong in any way
     */
    T decode(StoredObject object);

    /**
     * Returns the bytes of heap that the decoded object takes now, with everything that only it keeps in memory. If it
     * grows later, {@link ObjectReader#grew} must be called.
     */
    long heapBytes(T value);
}
