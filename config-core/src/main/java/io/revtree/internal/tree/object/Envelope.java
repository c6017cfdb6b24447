package io.revtree.internal.tree.object;

import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.store.BlobId;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Layout of the bytes around an object's body: a codec byte, which is not hashed, then the version, the kind, the ids
 * of parts and links, and the length of the body. Writers use it to assemble an object in one array of exact size.
 */
public final class Envelope {

    /** Size of a part. A larger body is stored in several parts. */
    public static final int PART_BYTES = 256 * 1024;

    /** Greatest size of a body. */
    public static final int BODY_BYTES_MAX = 64 * 1024 * 1024;

    static final int CODEC_PLAIN = 0;
    static final int CODEC_ZSTD = 1;
    static final int VERSION = 1;

    /** Number of bytes that are not hashed: the codec. */
    static final int UNHASHED = 1;

    /** Position of the kind. */
    static final int KIND_AT = 2;

    private static final ThreadLocal<Sha256> SHA_256 = ThreadLocal.withInitial(Sha256::new);

    private Envelope() {}

    /** Returns the number of bytes before the ids. */
    public static int idsFrom(int partCount, int linkCount) {
        return 3 + ByteWriter.uvarintSize(partCount) + ByteWriter.uvarintSize(linkCount);
    }

    /** Returns the number of bytes before the body. */
    public static int bodyFrom(int partCount, int linkCount, int bodyLength) {
        return idsFrom(partCount, linkCount)
                + BlobId.BYTES * (partCount + linkCount)
                + ByteWriter.uvarintSize(bodyLength);
    }

    /** Writes everything before the ids, and returns {@link #idsFrom}. */
    public static int putHead(byte[] stored, ObjectKind kind, int partCount, int linkCount) {
        stored[0] = CODEC_PLAIN;
        stored[1] = VERSION;
        stored[KIND_AT] = (byte) kind.code();
        return ByteWriter.putUvarint(stored, ByteWriter.putUvarint(stored, 3, partCount), linkCount);
    }

    /** Returns the id of an uncompressed object: the SHA-256 of everything after the codec. */
    public static BlobId idOf(byte[] stored) {
        return SHA_256.get().of(stored, UNHASHED, stored.length - UNHASHED);
    }

    /** Returns a new SHA-256 digest. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA-256, which every Java must have", e);
        }
    }

    /** A digest with a buffer for the hash; each thread has one. */
    private static final class Sha256 {

        private final MessageDigest digest = newDigest();
        private final byte[] hash = new byte[BlobId.BYTES];

        BlobId of(byte[] bytes, int from, int length) {
            digest.update(bytes, from, length);
            try {
                digest.digest(hash, 0, hash.length);
            } catch (DigestException e) {
                throw new IllegalStateException("SHA-256 has 32 bytes", e);
            }
            return BlobId.of(hash, 0);
        }
    }
}
