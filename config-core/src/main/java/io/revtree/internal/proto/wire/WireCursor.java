package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;

/**
 * Cursor over the fields of an encoded message, canonical or not, without copying. An inner message needs a cursor of
 * its own over its value. Not thread-safe.
 */
public final class WireCursor {

    /** Greatest depth of nested messages; the same as protobuf's own limit. */
    static final int DEPTH_MAX = 100;

    private static final int TAG_BYTES_MAX = 5;

    private final byte[] bytes;
    private final int to;
    private int at;
    private int number;
    private int wireType;
    private int start;
    private int from;
    private int end;

    /** Creates a cursor over {@code bytes} from {@code from}, inclusive, to {@code to}, exclusive. */
    public WireCursor(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.at = from;
        this.to = to;
    }

    /**
     * Moves to the next field. Returns false at the end.
     *
     * @throws CorruptObjectException if the bytes are not a message
     */
    public boolean next() {
        if (at == to) {
            return false;
        }
        start = at;
        int tag = tag();
        number = WireFormat.getTagFieldNumber(tag);
        wireType = WireFormat.getTagWireType(tag);
        if (number == 0) {
            throw damage("a field has no number");
        }
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> {
                from = at;
                end = at = varintEnd();
            }
            case WireFormat.WIRETYPE_FIXED32 -> fixed(4);
            case WireFormat.WIRETYPE_FIXED64 -> fixed(8);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> {
                int afterLength = varintEnd();
                long length = Varint.value(bytes, at, afterLength);
                if (length < 0 || length > to - afterLength) {
                    throw damage("a field is longer than its message");
                }
                from = afterLength;
                end = at = afterLength + (int) length;
            }
            case WireFormat.WIRETYPE_START_GROUP -> {
                from = at;
                end = groupEnd();
            }
            default -> throw damage("a field has the unknown wire type " + wireType);
        }
        return true;
    }

    /** Returns the field's number, which is above 0. */
    public int number() {
        return number;
    }

    /** Returns the field's wire type, a constant of {@link WireFormat}. */
    public int wireType() {
        return wireType;
    }

    /** Returns the start of the field, at its tag. */
    public int start() {
        return start;
    }

    /** Returns the start of the field's value, after its tag and length. */
    public int from() {
        return from;
    }

    /** Returns the end of the field's value; for a group, the start of its end tag. */
    public int end() {
        return end;
    }

    /** Returns the start of the next field. */
    public int position() {
        return at;
    }

    /** Returns the value of a varint field. */
    public long varint() {
        return Varint.value(bytes, from, end);
    }

    /** Returns the value of a fixed-size field; for one of four bytes, in the low 32 bits. */
    public long fixed() {
        long value = 0;
        for (int i = end - 1; i >= from; i--) {
            value = (value << 8) | (bytes[i] & 0xFF);
        }
        return value;
    }

    private int tag() {
        int after = varintEnd();
        long tag = Varint.value(bytes, at, after);
        if (after - at > TAG_BYTES_MAX || tag > 0xFFFF_FFFFL) {
            throw damage("a field's number is above 536870911");
        }
        at = after;
        return (int) tag;
    }

    private int varintEnd() {
        int after = Varint.looseEnd(bytes, at, to);
        if (after < 0) {
            throw damage("a number does not end");
        }
        return after;
    }

    private void fixed(int size) {
        if (size > to - at) {
            throw damage("a field is longer than its message");
        }
        from = at;
        end = at += size;
    }

    /** Moves past the group that was just opened, and returns the start of its end tag. */
    private int groupEnd() {
        int[] open = new int[DEPTH_MAX];
        int depth = 0;
        open[depth] = number;
        while (true) {
            int begin = at;
            if (at == to) {
                throw damage("a group does not end");
            }
            int tag = tag();
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_END_GROUP -> {
                    if (WireFormat.getTagFieldNumber(tag) != open[depth]) {
                        throw damage("a group ends with the tag of another one");
                    }
                    if (depth-- == 0) {
                        return begin;
                    }
                }
                case WireFormat.WIRETYPE_START_GROUP -> {
                    if (++depth == DEPTH_MAX) {
                        throw damage("groups are nested deeper than " + DEPTH_MAX);
                    }
                    open[depth] = WireFormat.getTagFieldNumber(tag);
                }
                default -> {
                    at = begin;
                    WireCursor inner = new WireCursor(bytes, begin, to);
                    inner.next();
                    at = inner.at;
                }
            }
        }
    }

    private CorruptObjectException damage(String problem) {
        return new CorruptObjectException("at offset %s: %s".formatted(at, problem));
    }
}
