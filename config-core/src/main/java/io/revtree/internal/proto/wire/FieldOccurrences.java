package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import org.jspecify.annotations.Nullable;

/**
 * The values with one field number in an encoded message, divided into those that the field's type can have and unknown
 * ones.
 */
final class FieldOccurrences {

    /** The field with this number, or null if it is not known. */
    final @Nullable FieldShape shape;

    final Occurrences values = new Occurrences();
    final Occurrences unknown = new Occurrences();

    FieldOccurrences(@Nullable FieldShape shape) {
        this.shape = shape;
    }

    /** Adds the value at the cursor. Returns false if the known field cannot have it. */
    boolean add(byte[] wire, WireCursor cursor) {
        int wireType = cursor.wireType();
        if (shape == null || !shape.takes(wireType)) {
            unknown.add(cursor.from(), cursor.end(), wireType);
            return false;
        }
        if (wireType != shape.kind.wireType) {
            addPacked(shape, wire, cursor);
            return true;
        }
        boolean known = isValue(shape, wire, cursor);
        (known ? values : unknown).add(cursor.from(), cursor.end(), wireType);
        return known;
    }

    /** Adds packed values; one by one if some of them may be unknown. */
    private void addPacked(FieldShape field, byte[] wire, WireCursor cursor) {
        for (int at = cursor.from(); at < cursor.end(); ) {
            int end = elementEnd(field, wire, at, cursor.end());
            if (field.kind == FieldKind.CLOSED_ENUM) {
                boolean known = field.knows(Varint.value(wire, at, end));
                (known ? values : unknown).add(at, end, WireFormat.WIRETYPE_VARINT);
            }
            at = end;
        }
        if (field.kind != FieldKind.CLOSED_ENUM) {
            values.add(cursor.from(), cursor.end(), cursor.wireType());
        }
    }

    /** Returns the end of the packed element at {@code at}. */
    static int elementEnd(FieldShape field, byte[] wire, int at, int to) {
        int end = switch (field.kind) {
            case FIXED32 -> at + 4;
            case FIXED64 -> at + 8;
            default -> Varint.looseEnd(wire, at, to);
        };
        if (end < 0 || end > to) {
            throw new CorruptObjectException("at offset %s: a packed number does not end".formatted(at));
        }
        return end;
    }

    /** Returns whether the value at the cursor belongs to the field. It must not be a packed list of a closed enum. */
    static boolean isValue(FieldShape field, byte[] wire, WireCursor cursor) {
        if (!field.takes(cursor.wireType())) {
            return false;
        }
        return switch (field.kind) {
            case MAP -> entryIsKnown(field, wire, cursor);
            case CLOSED_ENUM -> cursor.wireType() != field.kind.wireType || field.knows(cursor.varint());
            default -> true;
        };
    }

    /** Returns whether a map entry has a declared value of its closed enum. Otherwise the whole entry is unknown. */
    private static boolean entryIsKnown(FieldShape map, byte[] wire, WireCursor entry) {
        FieldShape value = map.mapValue();
        if (!map.role.isStored() || value.kind != FieldKind.CLOSED_ENUM) {
            return true;
        }
        boolean known = true;
        WireCursor cursor = new WireCursor(wire, entry.from(), entry.end());
        while (cursor.next()) {
            if (cursor.number() == value.number && value.takes(cursor.wireType())) {
                known = value.knows(cursor.varint());
            }
        }
        return known;
    }
}
