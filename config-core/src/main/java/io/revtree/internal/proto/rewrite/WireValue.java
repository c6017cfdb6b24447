package io.revtree.internal.proto.rewrite;

import com.google.protobuf.ByteString;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.proto.wire.WireCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One occurrence of a field, without its type.
 *
 * @param bits the value of a varint or a fixed number
 * @param bytes the content of a delimited field or a group
 */
public record WireValue(int wireType, long bits, ByteString bytes) {

    static WireValue of(int wireType, long bits) {
        return new WireValue(wireType, bits, ByteString.EMPTY);
    }

    static WireValue of(ByteString bytes) {
        return new WireValue(WireFormat.WIRETYPE_LENGTH_DELIMITED, 0, bytes);
    }

    /** Returns whether this is the default value of a field without presence. */
    public boolean isZero() {
        return bits == 0 && bytes.isEmpty();
    }

    boolean hasBytes() {
        return wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED || wireType == WireFormat.WIRETYPE_START_GROUP;
    }

    WireValue holding(ByteString other) {
        return new WireValue(wireType, 0, other);
    }

    /** Splits a message into its fields by number, or throws {@link io.revtree.internal.fault.CorruptObjectException}. */
    static SortedMap<Integer, List<WireValue>> fieldsOf(ByteString encoded) {
        SortedMap<Integer, List<WireValue>> fields = new TreeMap<>();
        for (WireCursor field = new WireCursor(encoded.toByteArray(), 0, encoded.size()); field.next(); ) {
            int type = field.wireType();
            fields.computeIfAbsent(field.number(), number -> new ArrayList<>(1))
                    .add(
                            switch (type) {
                                case WireFormat.WIRETYPE_VARINT -> of(type, field.varint());
                                case WireFormat.WIRETYPE_FIXED32 -> of(type, field.fixed() & 0xffff_ffffL);
                                case WireFormat.WIRETYPE_FIXED64 -> of(type, field.fixed());
                                default -> new WireValue(type, 0, encoded.substring(field.from(), field.end()));
                            });
        }
        return fields;
    }

    static ByteString messageOf(SortedMap<Integer, List<WireValue>> fields) {
        ByteWriter out = new ByteWriter();
        fields.forEach((number, values) -> values.forEach(value -> value.writeField(number, out)));
        return ByteString.copyFrom(out.array(), 0, out.size());
    }

    /** Returns the numbers of a packed list, which all have one wire type. */
    @SuppressWarnings("MixedMutabilityReturnType") // the caller copies it; a wrapper would cost an allocation per list
    List<WireValue> unpacked(int type) {
        List<WireValue> values = new ArrayList<>();
        int width = type == WireFormat.WIRETYPE_FIXED32 ? 4 : 8;
        for (int at = 0; at < bytes.size(); ) {
            long value = 0;
            boolean hasMore = true;
            for (int i = 0; hasMore; i++) {
                if (at == bytes.size()) {
                    return List.of(this); // not such a list
                }
                long next = bytes.byteAt(at++) & 0xffL;
                boolean isVarint = type == WireFormat.WIRETYPE_VARINT;
                value |= isVarint ? (next & 0x7f) << (7 * i) : next << (8 * i);
                hasMore = isVarint ? next >= 0x80 : i + 1 < width;
            }
            values.add(of(type, value));
        }
        return values;
    }

    static WireValue packed(List<WireValue> values) {
        ByteWriter out = new ByteWriter();
        values.forEach(value -> value.write(out));
        return of(ByteString.copyFrom(out.array(), 0, out.size()));
    }

    private void writeField(int number, ByteWriter out) {
        write(out.uvarint(((long) number << 3) | wireType));
        if (wireType == WireFormat.WIRETYPE_START_GROUP) {
            out.uvarint(((long) number << 3) | WireFormat.WIRETYPE_END_GROUP);
        }
    }

    private void write(ByteWriter out) {
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> out.uvarint(bits);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> out.bytes(bytes.toByteArray());
            case WireFormat.WIRETYPE_START_GROUP -> out.raw(bytes.toByteArray());
            default -> {
                for (int i = 0; i < (wireType == WireFormat.WIRETYPE_FIXED32 ? 4 : 8); i++) {
                    out.u8((int) (bits >>> (8 * i)) & 0xff);
                }
            }
        }
    }
}
