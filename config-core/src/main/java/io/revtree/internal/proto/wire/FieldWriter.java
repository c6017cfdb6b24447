package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import java.util.List;

/** Encoder for fields that contain canonical messages. */
final class FieldWriter {

    private static final int TAG_TYPE_BITS = 3;

    private FieldWriter() {}

    static void tag(int number, int wireType, ByteWriter out) {
        out.uvarint(Integer.toUnsignedLong((number << TAG_TYPE_BITS) | wireType));
    }

    /** Writes the field with the value zero or the empty text. */
    static void zero(FieldShape field, ByteWriter out) {
        tag(field.number, field.kind.wireType, out);
        switch (field.kind) {
            case FIXED32 -> out.raw(new byte[Integer.BYTES]);
            case FIXED64 -> out.raw(new byte[Long.BYTES]);
            default -> out.uvarint(0);
        }
    }

    /** Writes one occurrence of a message or group field. */
    static void message(FieldShape field, byte[] message, ByteWriter out) {
        tag(field.number, field.kind.wireType, out);
        if (field.kind == FieldKind.GROUP) {
            out.raw(message);
            tag(field.number, WireFormat.WIRETYPE_END_GROUP, out);
        } else {
            out.bytes(message);
        }
    }

    /** Writes a list, given its elements as {@link Slice#elements} returns them. */
    static void list(FieldShape list, List<Slice> elements, ByteWriter out) {
        if (!list.kind.isPackable()) {
            elements.forEach(element -> message(list, element.toByteArray(), out));
        } else if (!list.packed) {
            for (Slice element : elements) {
                tag(list.number, list.kind.wireType, out);
                element.writeTo(out);
            }
        } else if (!elements.isEmpty()) {
            ByteWriter packed = new ByteWriter();
            elements.forEach(element -> element.writeTo(packed));
            tag(list.number, WireFormat.WIRETYPE_LENGTH_DELIMITED, out);
            out.bytes(packed.toByteArray());
        }
    }

    /** Writes one entry of a map whose values are messages. */
    static void entry(FieldShape map, Slice key, byte[] value, ByteWriter out) {
        ByteWriter entry = new ByteWriter();
        key.writeTo(entry);
        message(map.mapValue(), value, entry);
        message(map, entry.toByteArray(), out);
    }
}
