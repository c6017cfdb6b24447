package io.revtree.internal.tree.prolly;

import io.revtree.internal.tree.object.ObjectDecoder;

/**
 * Decoder of values, both those stored inside chunks and linked objects. There must be one for each type of node,
 * because all maps with the same loader share the decoded values.
 */
public interface ValueDecoder<V> extends ObjectDecoder<V> {

    /**
     * Decodes a value whose body is stored inside a chunk. It may keep the array, which never changes.
     *
     * @throws io.revtree.internal.fault.CorruptObjectException if the bytes are not such a body
     */
    V decodeInside(byte[] bytes, int from, int to);

    /**
     * Returns the bytes of heap that a value takes when it is fully decoded, by the length of its body inside the
     * chunk.
     */
    int insideHeapBytes(int bodyLength);
}
