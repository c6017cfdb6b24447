package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A range of canonical bytes in an array that never changes: a whole message, or a run, which is everything that a
 * message has under one field number.
 */
final class Slice {

    static final Slice EMPTY = new Slice(new byte[0], 0, 0);

    private final byte[] bytes;
    private final int from;
    private final int end;

    Slice(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.from = from;
        this.end = end;
    }

    static Slice of(byte[] bytes) {
        return new Slice(bytes, 0, bytes.length);
    }

    /**
     * Returns a message in canonical form by a shape. It may have been written with another schema, which encodes the
     * same content differently.
     */
    static Slice canonical(MessageShape shape, byte[] message) {
        return of(Canonical.encode(shape, message));
    }

    /**
     * Returns a message as {@link #canonical} does, but keeps defaults that the writer's schema could tell from unset
     * fields.
     */
    static Slice stored(MessageShape shape, byte[] message) {
        return of(Canonical.encodeStored(shape, message));
    }

    /** Returns whether one cheap pass proves that this message is canonical, as {@link Canonical#isProven} does. */
    boolean isProven(MessageShape shape) {
        return CanonicalProof.holds(shape, bytes, from, end, 0);
    }

    boolean isEmpty() {
        return from == end;
    }

    WireCursor cursor() {
        return new WireCursor(bytes, from, end);
    }

    /** Returns another range of the same array. */
    Slice part(int partFrom, int partEnd) {
        return new Slice(bytes, partFrom, partEnd);
    }

    int from() {
        return from;
    }

    int end() {
        return end;
    }

    boolean holdsSame(Slice other) {
        return Arrays.equals(bytes, from, end, other.bytes, other.from, other.end);
    }

    void writeTo(ByteWriter out) {
        out.raw(bytes, from, end);
    }

    byte[] toByteArray() {
        return Arrays.copyOfRange(bytes, from, end);
    }

    /** Splits a message into its runs by field number, with tags. */
    SortedMap<Integer, Slice> runs() {
        SortedMap<Integer, Slice> runs = new TreeMap<>();
        WireCursor cursor = cursor();
        int number = 0;
        int start = from;
        while (cursor.next()) {
            if (cursor.number() != number) {
                if (number != 0) {
                    runs.put(number, part(start, cursor.start()));
                }
                number = cursor.number();
                start = cursor.start();
            }
        }
        if (number != 0) {
            runs.put(number, part(start, end));
        }
        return runs;
    }

    /** Returns the message in a run of a single message field, or null if the run has anything else. */
    @Nullable
    Slice onlyMessage(FieldShape field) {
        WireCursor cursor = cursor();
        boolean isOnly = cursor.next() && field.takes(cursor.wireType()) && cursor.position() == end;
        return isOnly ? part(cursor.from(), cursor.end()) : null;
    }

    /** Returns the part of a known field's run that has no values of the field; it is always at the end. */
    Slice unknownPart(FieldShape field) {
        WireCursor cursor = cursor();
        while (cursor.next()) {
            boolean isValue = field.takes(cursor.wireType())
                    && (field.kind != FieldKind.CLOSED_ENUM
                            || cursor.wireType() != WireFormat.WIRETYPE_VARINT
                            || field.knows(cursor.varint()));
            if (!isValue) {
                return part(cursor.start(), end);
            }
        }
        return part(end, end);
    }

    /**
     * Returns the part of a known field's run that a schema cannot read; it is always at the end. The run must be
     * canonical by that schema.
     */
    Slice unreadPart(FieldShape field) {
        WireCursor cursor = cursor();
        while (cursor.next()) {
            if (!FieldOccurrences.isValue(field, bytes, cursor)) {
                return part(cursor.start(), end);
            }
        }
        return part(end, end);
    }

    /** Returns this slice up to the start of a part of it. */
    Slice upTo(Slice part) {
        return part(from, part.from);
    }

    /** Returns the values in a run, without tags and lengths. */
    List<Slice> values() {
        List<Slice> values = new ArrayList<>();
        WireCursor cursor = cursor();
        while (cursor.next()) {
            values.add(part(cursor.from(), cursor.end()));
        }
        return values;
    }

    /** Returns the elements in the run of a list, packed or not, without tags and lengths. */
    List<Slice> elements(FieldShape list) {
        List<Slice> values = upTo(unknownPart(list)).values();
        if (!list.kind.isPackable()) {
            return values;
        }
        List<Slice> elements = new ArrayList<>();
        for (Slice value : values) {
            for (int at = value.from; at < value.end; ) {
                int next = FieldOccurrences.elementEnd(list, bytes, at, value.end);
                elements.add(part(at, next));
                at = next;
            }
        }
        return elements;
    }

    /** Returns the numbers in a run, packed or not. */
    List<Long> numbers() {
        List<Long> numbers = new ArrayList<>();
        WireCursor cursor = cursor();
        while (cursor.next()) {
            for (int at = cursor.from(); at < cursor.end(); ) {
                int next = Varint.looseEnd(bytes, at, cursor.end());
                numbers.add(Varint.value(bytes, at, next));
                at = next;
            }
        }
        return numbers;
    }

    /** Returns the bytes as a key for maps. */
    ByteBuffer asKey() {
        return ByteBuffer.wrap(bytes, from, end - from);
    }

    /**
     * Returns the entries in a map's run, by the bytes of their keys without tag and length, in their original order.
     */
    Map<ByteBuffer, Slice> entries() {
        Map<ByteBuffer, Slice> entries = new LinkedHashMap<>();
        WireCursor cursor = cursor();
        while (cursor.next()) {
            Slice entry = part(cursor.from(), cursor.end());
            WireCursor key = entry.cursor();
            if (cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED && key.next()) {
                entries.put(ByteBuffer.wrap(bytes, key.from(), key.end() - key.from()), entry);
            }
        }
        return entries;
    }

    /** Returns the message that is the value of a map entry. */
    Slice entryMessage() {
        WireCursor cursor = cursor();
        while (cursor.next()) {
            if (cursor.number() == 2 && cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                return part(cursor.from(), cursor.end());
            }
        }
        return EMPTY;
    }

    /** Returns the key of a map entry, with its tag. */
    Slice entryKey() {
        WireCursor cursor = cursor();
        return cursor.next() && cursor.number() == 1 ? part(cursor.start(), cursor.end()) : EMPTY;
    }
}
