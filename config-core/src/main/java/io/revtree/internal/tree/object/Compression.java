package io.revtree.internal.tree.object;

import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.internal.proto.wire.ByteReader;
import java.util.Arrays;

/**
 * Compression of stored objects with zstd. It never changes an object's id, and a store may hold compressed and plain
 * objects. Only {@link ZstdFrames} names classes of zstd-jni, so a tree without compression does not need that library. Thread-safe.
 */
public final class Compression {

    /** A larger envelope is never compressed. This limits the memory that is allocated to read a compressed one. */
    static final int ENVELOPE_BYTES_MAX = 1 << 20;

    /** A smaller envelope is never compressed, because the frame alone takes a dozen bytes. */
    private static final int ENVELOPE_BYTES_MIN = 64;

    private static final byte[] FRAME_MAGIC = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};

    private Compression() {}

    /**
     * Compresses an object, or returns it unchanged if that does not make it smaller.
     *
     * @param plain the object in its uncompressed form
     */
    public static byte[] compressed(byte[] plain) {
        int length = plain.length - Envelope.UNHASHED;
        if (length < ENVELOPE_BYTES_MIN || length > ENVELOPE_BYTES_MAX) {
            return plain;
        }
        try {
            return ZstdFrames.compressed(plain);
        } catch (LinkageError e) {
            throw withoutZstd(e);
        }
    }

    /**
     * Returns the uncompressed form of an object.
     *
     * @param stored what a store holds; returned itself if it is not compressed
     * @throws CorruptObjectException if it is compressed, but not exactly one frame with the stated length
     */
    public static byte[] plain(byte[] stored) {
        if (stored.length == 0 || stored[0] != Envelope.CODEC_ZSTD) {
            return stored;
        }
        ByteReader reader = new ByteReader(stored, 1, stored.length);
        long length = reader.uvarint();
        if (length <= 0 || length > ENVELOPE_BYTES_MAX) {
            throw reader.damage("an envelope of " + Long.toUnsignedString(length)
                    + " bytes is compressed, where at most " + ENVELOPE_BYTES_MAX + " are allowed");
        }
        int from = reader.position();
        int frame = reader.left();
        // Zstd itself would also accept several frames, and skip those that it calls skippable.
        if (frame < FRAME_MAGIC.length || !Arrays.equals(stored, from, from + FRAME_MAGIC.length, FRAME_MAGIC, 0, 4)) {
            throw reader.damage("the object is compressed, but does not contain a frame of zstd");
        }
        byte[] plain = new byte[Envelope.UNHASHED + (int) length];
        plain[0] = Envelope.CODEC_PLAIN;
        int decompressed;
        try {
            decompressed = ZstdFrames.decompress(stored, from, frame, plain, reader);
        } catch (LinkageError e) {
            throw withoutZstd(e);
        }
        if (decompressed != length) {
            throw reader.damage("the object is compressed, but its frame has " + decompressed
                    + " bytes instead of the stated " + length);
        }
        return plain;
    }

    private static UnreadableTreeException withoutZstd(LinkageError cause) {
        return new UnreadableTreeException(
                "the tree uses compression, but zstd cannot be loaded (" + cause
                        + "); add com.github.luben:zstd-jni to the class path, in a build for this platform",
                cause);
    }
}
