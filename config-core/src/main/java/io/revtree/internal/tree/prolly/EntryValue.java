package io.revtree.internal.tree.prolly;

import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.store.BlobId;
import org.jspecify.annotations.Nullable;

/** The target of an entry: a value, or a chunk of the level below. */
final class EntryValue {

    private final byte @Nullable [] inside;
    private final @Nullable BlobId link;
    private final long size;
    private final Object slot;

    private EntryValue(byte @Nullable [] inside, @Nullable BlobId link, long size, Object slot) {
        this.inside = inside;
        this.link = link;
        this.size = size;
        this.slot = slot;
    }

    static EntryValue value(LeafValue<?> value) {
        byte[] inside = value.insideBody();
        return new EntryValue(inside, inside == null ? value.linkId() : null, 1, value);
    }

    static EntryValue chunk(Chunk chunk) {
        return new EntryValue(null, chunk.id(), chunk.size(), chunk);
    }

    /** Returns the body to store inside the chunk, or null if the entry has a link. */
    byte @Nullable [] inside() {
        return inside;
    }

    /** Returns the id to link to. */
    BlobId link() {
        if (link == null) {
            throw new IllegalStateException("a value that is stored inside has no link");
        }
        return link;
    }

    /** Returns the number of values that this target contains. */
    long size() {
        return size;
    }

    /** Returns the value or the chunk itself. */
    Object slot() {
        return slot;
    }

    /** Returns the number of bytes after the key in an entry of a level. */
    int tailBytes(int level) {
        if (level > 0) {
            return ByteWriter.uvarintSize(size);
        }
        return inside == null ? 1 : ByteWriter.uvarintSize(inside.length + 1) + inside.length;
    }

    /** Writes the bytes after the key in an entry of a level, and returns the position after them. */
    int putTail(byte[] bytes, int at, int level) {
        if (level > 0) {
            return ByteWriter.putUvarint(bytes, at, size);
        }
        if (inside == null) {
            return ByteWriter.putUvarint(bytes, at, 0);
        }
        int from = ByteWriter.putUvarint(bytes, at, inside.length + 1);
        System.arraycopy(inside, 0, bytes, from, inside.length);
        return from + inside.length;
    }
}
