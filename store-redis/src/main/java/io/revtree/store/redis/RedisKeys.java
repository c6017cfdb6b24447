package io.revtree.store.redis;

import io.revtree.store.BlobId;
import io.revtree.store.LayoutMark;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Names of the Redis keys of one tree. All begin with the hash tag {@code {PREFIX}}, so a Cluster keeps them on one
 * node. Immutable.
 *
 * <ul>
 *   <li>{@code {PREFIX}:b:} and the id in hex digits: a blob
 *   <li>{@code {PREFIX}:refs}: a hash of all refs, because one atomic command can list it
 *   <li>{@code {PREFIX}:meta}: a hash with the last moment and the number of moved refs
 *   <li>{@code {PREFIX}:moments}: a sorted set of issued moments
 * </ul>
 *
 * <p>Braces, percent signs and control characters in the prefix are percent-encoded. The tag therefore ends where the
 * prefix ends, and no key of one tree begins with the tag of another. Keys contain no other brace, because some servers
 * take the last braces of a key for the tag.
 *
 * <p>A tree that release 0.1 created has the 32 bytes of an id instead of its digits, and keeps this layout. Its ref
 * {@code meta} lacks the {@link LayoutMark}.
 */
final class RedisKeys {

    private final String tag;
    private final byte[] blobPrefix;
    private final boolean binaryIds;

    /** Creates the keys for a new tree. */
    RedisKeys(String prefix) {
        this("{" + encode(prefix) + "}", false);
    }

    private RedisKeys(String tag, boolean binaryIds) {
        this.tag = tag;
        this.binaryIds = binaryIds;
        blobPrefix = Command.utf8(tag + ":b:");
    }

    /** Returns the keys of the tree whose ref {@code meta} has this stored value. */
    RedisKeys forMeta(byte[] stored) {
        boolean marked = LayoutMark.isOn(stored);
        return marked == binaryIds ? new RedisKeys(tag, !marked) : this;
    }

    /** Returns the stored value of the ref {@code meta}, with the mark if these keys need one. */
    byte @Nullable [] markMeta(byte @Nullable [] value) {
        return binaryIds ? value : LayoutMark.add(value);
    }

    private static String encode(String prefix) {
        StringBuilder encoded = new StringBuilder();
        prefix.chars().forEach(c -> {
            if (c == '{' || c == '}' || c == '%' || c < 0x20 || c == 0x7f) {
                encoded.append("%%%02X".formatted(c));
            } else {
                encoded.append((char) c);
            }
        });
        return encoded.toString();
    }

    /** Returns the hash tag, with which all keys begin. */
    String tag() {
        return tag;
    }

    byte[] refs() {
        return Command.utf8(tag + ":refs");
    }

    byte[] meta() {
        return Command.utf8(tag + ":meta");
    }

    byte[] moments() {
        return Command.utf8(tag + ":moments");
    }

    /** Returns a key that never exists. */
    byte[] unused() {
        return Command.utf8(tag + ":nothing");
    }

    byte[] blob(BlobId id) {
        byte[] name = binaryIds ? id.toBytes() : Command.utf8(id.toString());
        byte[] key = Arrays.copyOf(blobPrefix, blobPrefix.length + name.length);
        System.arraycopy(name, 0, key, blobPrefix.length, name.length);
        return key;
    }

    /** Returns the id in the key of a blob, or null if the key is not that of a blob. */
    @Nullable
    BlobId parseBlob(byte[] key) {
        int length = binaryIds ? BlobId.BYTES : 2 * BlobId.BYTES;
        if (key.length != blobPrefix.length + length
                || !Arrays.equals(key, 0, blobPrefix.length, blobPrefix, 0, blobPrefix.length)) {
            return null;
        }
        if (binaryIds) {
            return BlobId.of(key, blobPrefix.length);
        }
        try {
            return BlobId.parse(new String(key, blobPrefix.length, length, StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the pattern with which SCAN finds the blobs of this tree only. */
    byte[] blobPattern() {
        return pattern(blobPrefix);
    }

    /** Returns the pattern for all names with a prefix. */
    static byte[] pattern(byte[] prefix) {
        ByteArrayOutputStream pattern = new ByteArrayOutputStream();
        for (byte b : prefix) {
            if ("*?[]^\\-".indexOf(b) >= 0) {
                pattern.write('\\');
            }
            pattern.write(b);
        }
        pattern.write('*');
        return pattern.toByteArray();
    }

    /** Returns the Cluster slot of all these keys: CRC16 (XMODEM) of the text in the braces, modulo 16384. */
    int slot() {
        int crc = 0;
        for (byte b : tag.substring(1, tag.length() - 1).getBytes(StandardCharsets.UTF_8)) {
            crc ^= (b & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ 0x1021;
            }
        }
        return crc & 0x3fff;
    }
}
