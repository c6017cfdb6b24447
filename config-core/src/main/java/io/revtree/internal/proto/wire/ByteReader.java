package io.revtree.internal.proto.wire;

import io.revtree.internal.fault.CorruptObjectException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decoder for the numbers and strings of the format in a range of an array. It trusts none of the bytes: the result is
 * a value, or a {@link CorruptObjectException} with the offset. It never allocates more than the remaining bytes can
 * fill. Not thread-safe.
 */
public final class ByteReader {

    private final byte[] bytes;
    private final int end;
    private int position;

    /**
     * Creates a reader of {@code bytes} from {@code from} to before {@code to}. The array is neither copied nor
     * changed.
     */
    public ByteReader(byte[] bytes, int from, int to) {
        if (from < 0 || to < from || to > bytes.length) {
            throw new IndexOutOfBoundsException(from + " to " + to + " of " + bytes.length);
        }
        this.bytes = bytes;
        this.position = from;
        this.end = to;
    }

    public ByteReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public boolean atEnd() {
        return position == end;
    }

    /** Returns the index in the array of the next byte. */
    public int position() {
        return position;
    }

    /** Returns the number of remaining bytes. */
    public int left() {
        return end - position;
    }

    /** Reads one byte, 0 to 255. */
    public int u8() {
        if (position == end) {
            throw damage("the bytes end too early");
        }
        return bytes[position++] & 0xff;
    }

    /** Reads an unsigned LEB128 number of up to 64 bits, which must be in its shortest form. */
    public long uvarint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int b = u8();
            value |= (b & 0x7fL) << shift;
            if (b < 0x80) {
                if (b == 0 && shift > 0) {
                    throw damage("a number is not in its shortest form");
                }
                if (shift == 63 && b > 1) {
                    throw damage("a number has more than 64 bits");
                }
                return value;
            }
        }
        throw damage("a number has more than 64 bits");
    }

    /** Reads a signed, zig-zag encoded number. */
    public long svarint() {
        long mapped = uvarint();
        return (mapped >>> 1) ^ -(mapped & 1);
    }

    /**
     * Reads a length, or a count of things that take at least a byte each. It is never more than the number of
     * remaining bytes.
     */
    public int length() {
        long value = uvarint();
        if (value < 0 || value > left()) {
            throw damage(
                    "a length of " + Long.toUnsignedString(value) + " is more than the " + left() + " remaining bytes");
        }
        return (int) value;
    }

    /** Reads a length and that many bytes, which are copied. */
    public byte[] bytes() {
        return raw(length());
    }

    /** Reads a length and that many bytes of valid UTF-8. */
    public String string() {
        int length = length();
        ByteBuffer text = ByteBuffer.wrap(bytes, position, length);
        try {
            String value = StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(text)
                    .toString();
            position += length;
            return value;
        } catch (CharacterCodingException e) {
            throw new CorruptObjectException(at("a string is not valid UTF-8"), e);
        }
    }

    /** Reads this many bytes, which are copied. */
    public byte[] raw(int length) {
        int from = position;
        skip(length);
        return Arrays.copyOfRange(bytes, from, position);
    }

    /** Skips this many bytes. */
    public void skip(int length) {
        if (length < 0 || length > left()) {
            throw damage(length + " bytes are needed, but only " + left() + " remain");
        }
        position += length;
    }

    /** Checks that no bytes remain. */
    public void expectEnd() {
        if (!atEnd()) {
            throw damage(left() + " bytes too many");
        }
    }

    /** Returns an exception for a problem at this position. */
    public CorruptObjectException damage(String what) {
        return new CorruptObjectException(at(what));
    }

    private String at(String what) {
        return "Damaged bytes at offset " + position + ": " + what;
    }
}
