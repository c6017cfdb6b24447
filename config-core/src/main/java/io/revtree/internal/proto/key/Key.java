package io.revtree.internal.proto.key;

import io.revtree.internal.fault.CorruptObjectException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The key of a child in its container, encoded so that the unsigned order of the bytes is the order of the keys.
 * Immutable.
 */
public final class Key implements Comparable<Key> {

    /** Greatest length of an encoded key, in bytes. */
    public static final int BYTES_MAX = 4096;

    private static final int POSITION_BYTES = 4;

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;

    private final long head;

    private Key(byte[] bytes) {
        this.bytes = bytes;
        this.head = head(bytes);
    }

    private static long head(byte[] bytes) {
        long head = 0;
        if (bytes.length >= Long.BYTES) {
            head = (long) WORD.get(bytes, 0);
        } else {
            for (int i = 0; i < bytes.length; i++) {
                head |= (bytes[i] & 0xffL) << (56 - 8 * i);
            }
        }
        return head ^ Long.MIN_VALUE; // from unsigned to signed order
    }

    /** Returns the key with these bytes, which are not copied and must not be changed afterwards. */
    public static Key of(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw new IllegalArgumentException("a key has at most " + BYTES_MAX + " bytes, not " + bytes.length);
        }
        return new Key(bytes);
    }

    /**
     * Returns the key of a child in a container without keys.
     *
     * @param position the position, starting at 0
     */
    public static Key ofPosition(int position) {
        if (position < 0) {
            throw new IllegalArgumentException("a position cannot be negative: " + position);
        }
        return new Key(
                new byte[] {(byte) (position >>> 24), (byte) (position >>> 16), (byte) (position >>> 8), (byte) position
                });
    }

    /**
     * Returns the position that this key of a container without keys stands for.
     *
     * @throws CorruptObjectException if it is not a position
     */
    public int position() {
        if (bytes.length != POSITION_BYTES || bytes[0] < 0) {
            throw new CorruptObjectException(
                    "A container without keys has the key " + this + ", which is not a position");
        }
        return (bytes[0] & 0xff) << 24 | (bytes[1] & 0xff) << 16 | (bytes[2] & 0xff) << 8 | (bytes[3] & 0xff);
    }

    /**
     * Returns the first eight bytes as a signed number with the same order. It mostly decides a comparison, without
     * access to the other bytes.
     */
    public long head() {
        return head;
    }

    /** Returns the encoded key; callers must not change it. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns whether the first bytes of this key are those of another one. */
    public boolean startsWith(Key other) {
        int length = other.bytes.length;
        return length <= bytes.length && Arrays.equals(bytes, 0, length, other.bytes, 0, length);
    }

    @Override
    public int compareTo(Key other) {
        return head != other.head ? Long.compare(head, other.head) : Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Key other && head == other.head && Arrays.equals(bytes, other.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Returns the bytes in hex, because only the schema knows their meaning. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
