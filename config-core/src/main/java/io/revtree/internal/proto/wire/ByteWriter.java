package io.revtree.internal.proto.wire;

import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encoder for the numbers and strings of the format, into an array that grows. The static methods encode into arrays
 * whose exact size was computed before. Not thread-safe.
 */
public final class ByteWriter {

    private byte[] bytes;
    private int size;

    /** Creates a writer with space for this many bytes before it has to grow. */
    public ByteWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public ByteWriter() {
        this(256);
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    public ByteWriter u8(int value) {
        room(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteWriter uvarint(long value) {
        room(uvarintSize(value));
        size = putUvarint(bytes, size, value);
        return this;
    }

    public ByteWriter svarint(long value) {
        uvarint((value << 1) ^ (value >> 63));
        return this;
    }

    /** Writes the length and the bytes. */
    public ByteWriter bytes(byte[] value) {
        bytes(value, 0, value.length);
        return this;
    }

    /** Writes the length and the bytes from {@code from} to before {@code to}. */
    public ByteWriter bytes(byte[] value, int from, int to) {
        uvarint(to - from);
        raw(value, from, to);
        return this;
    }

    /** Writes eight bytes, the highest first. */
    public ByteWriter u64(long value) {
        room(Long.BYTES);
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes an id without a length. */
    public ByteWriter id(BlobId id) {
        room(BlobId.BYTES);
        id.writeTo(bytes, size);
        size += BlobId.BYTES;
        return this;
    }

    /** Writes a text in UTF-8, after its length in bytes. */
    public ByteWriter string(String value) {
        bytes(value.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** Writes the bytes without a length. */
    public ByteWriter raw(byte[] value) {
        raw(value, 0, value.length);
        return this;
    }

    /** Writes the bytes from {@code from} to before {@code to} without a length. */
    public ByteWriter raw(byte[] value, int from, int to) {
        room(to - from);
        System.arraycopy(value, from, bytes, size, to - from);
        size += to - from;
        return this;
    }

    /** Discards everything written, and keeps the array for reuse. */
    public ByteWriter clear() {
        size = 0;
        return this;
    }

    /** Returns the array that contains the written bytes from its start; valid only until more is written. */
    public byte[] array() {
        return bytes;
    }

    /** Returns a copy of the written bytes. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the written bytes, copied only if the array is longer. The writer must not be used any more. */
    public byte[] take() {
        return size == bytes.length ? bytes : toByteArray();
    }

    /** Returns the encoded length of a number, 1 to 10 bytes. */
    public static int uvarintSize(long value) {
        return value == 0 ? 1 : (70 - Long.numberOfLeadingZeros(value)) / 7;
    }

    /** Writes a number into an array with enough space, and returns the position after it. */
    public static int putUvarint(byte[] target, int at, long value) {
        int position = at;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            target[position++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        target[position++] = (byte) rest;
        return position;
    }

    private void room(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), (int)
                    Math.min(Integer.MAX_VALUE - 8, 2L * size)));
        }
    }
}
