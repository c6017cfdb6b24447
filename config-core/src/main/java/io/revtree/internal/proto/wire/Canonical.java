package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encoder for the one canonical form of a message's own fields. Generated, dynamic and re-parsed messages result in the
 * same bytes: fields are in ascending order of their numbers, each value has one form, map entries are in ascending
 * order of their keys, and fields that are not stored are omitted. It works on bytes only, so the form does not depend
 * on a protobuf runtime. Stateless.
 */
public final class Canonical {

    private final byte[] wire;
    private final Extent extent;

    private Canonical(byte[] wire, Extent extent) {
        this.wire = wire;
        this.extent = extent;
    }

    /** Selection of the fields of a message to write. */
    private enum Extent {
        /** Fields that the schema knows, without defaults that it treats as unset. */
        KNOWN,
        /** The canonical form of the format: the same as KNOWN, and fields that the schema does not know. */
        WHOLE,
        /** The same as WHOLE, and defaults that another schema can tell from unset fields. */
        STORED
    }

    /** A message split into its own fields and its children. */
    public static final class Split {

        private final byte[] own;
        private final List<Children> children;

        private Split(byte[] own, List<Children> children) {
            this.own = own;
            this.children = children;
        }

        /** Returns the message's own fields in canonical form; may be the original array. */
        public byte[] own() {
            return own;
        }

        /** Returns the children by field, in ascending order of the fields' numbers. Empty fields are omitted. */
        public List<Children> children() {
            return children;
        }
    }

    /**
     * The children in one field.
     *
     * @param number the field's number
     * @param messages the children in their original bytes; several occurrences of a single child are merged
     */
    public record Children(int number, List<byte[]> messages) {}

    /**
     * Returns a message's own fields in canonical form, without children and real-time fields. Returns {@code wire}
     * itself if it is canonical already.
     *
     * @param wire the message as protobuf encodes it
     * @throws LimitExceededException if messages are nested more than 100 levels deep
     * @throws CorruptObjectException if {@code wire} is not a message
     */
    public static byte[] encode(MessageShape shape, byte[] wire) {
        return split(shape, wire).own();
    }

    /** Returns the own fields as {@link #encode} does, and the children. */
    public static Split split(MessageShape shape, byte[] wire) {
        return isProven(shape, wire) ? new Split(wire, List.of()) : rewrite(shape, wire);
    }

    /** Splits a message as {@link #split} does, without checking first whether it is canonical already. */
    static Split rewrite(MessageShape shape, byte[] wire) {
        return rewrite(shape, wire, Extent.WHOLE);
    }

    /** Encodes as {@link #encode} does, but keeps defaults that another schema can tell from unset fields. */
    static byte[] encodeStored(MessageShape shape, byte[] wire) {
        return isProven(shape, wire)
                ? wire
                : rewrite(shape, wire, Extent.STORED).own();
    }

    /** Encodes as {@link #encode} does, but omits fields that the schema does not know, on all levels. */
    static byte[] encodeKnown(MessageShape shape, byte[] wire) {
        return rewrite(shape, wire, Extent.KNOWN).own();
    }

    private static Split rewrite(MessageShape shape, byte[] wire, Extent extent) {
        Canonical pass = new Canonical(wire, extent);
        ByteWriter own = new ByteWriter(wire.length);
        Occurrences all = new Occurrences();
        all.add(0, wire.length, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        List<Children> children = new ArrayList<>();
        pass.message(shape, all, own, 0, children);
        return new Split(own.toByteArray(), children);
    }

    /**
     * Returns whether bytes that are not canonical by one schema may be canonical by another one, which packs a list,
     * knows a field or can unset it where the first one does not. All schemas agree that fields are in ascending order
     * of their numbers, and that numbers are as short as possible.
     */
    public static boolean mayBeOfAnotherSchema(byte[] wire) {
        WireCursor cursor = new WireCursor(wire, 0, wire.length);
        int last = 0;
        while (cursor.next()) {
            int value = Varint.end(wire, cursor.start(), cursor.from());
            boolean isShort = switch (cursor.wireType()) {
                case WireFormat.WIRETYPE_VARINT -> Varint.end(wire, value, cursor.end()) == cursor.end();
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> Varint.end(wire, value, cursor.from()) == cursor.from();
                default -> value == cursor.from();
            };
            if (cursor.number() < last || !isShort) {
                return false;
            }
            last = cursor.number();
        }
        return true;
    }

    /**
     * Returns whether one cheap pass proves that the bytes are canonical. It can return false for rare bytes that are.
     */
    static boolean isProven(MessageShape shape, byte[] wire) {
        return CanonicalProof.holds(shape, wire, 0, wire.length, 0);
    }

    /** Writes the message that results from merging all {@code pieces}. */
    private void message(MessageShape shape, Occurrences pieces, ByteWriter out, int depth, List<Children> children) {
        if (depth > WireCursor.DEPTH_MAX) {
            throw new LimitExceededException(
                    shape.fullName(),
                    "messages are nested deeper than %s levels; make some of them children"
                            .formatted(WireCursor.DEPTH_MAX));
        }
        SortedMap<Integer, FieldOccurrences> found = gather(shape, pieces);
        found.forEach((number, field) -> {
            FieldShape known = field.shape;
            if (known != null && known.role == FieldRole.CHILD && !field.values.isEmpty()) {
                children.add(children(known, field.values));
            } else if (known != null && known.role.isStored() && !field.values.isEmpty()) {
                known(known, field.values, out, depth);
            }
            if (extent != Extent.KNOWN) {
                unknown(number, field, out, depth);
            }
        });
    }

    private SortedMap<Integer, FieldOccurrences> gather(MessageShape shape, Occurrences pieces) {
        TreeMap<Integer, FieldOccurrences> found = new TreeMap<>();
        FieldOccurrences last = new FieldOccurrences(null);
        int lastNumber = 0;
        TreeMap<Integer, FieldOccurrences> oneofs = new TreeMap<>();
        for (int i = 0; i < pieces.size(); i++) {
            WireCursor cursor = new WireCursor(wire, pieces.from(i), pieces.end(i));
            while (cursor.next()) {
                if (cursor.number() != lastNumber) {
                    lastNumber = cursor.number();
                    last = found.computeIfAbsent(lastNumber, number -> new FieldOccurrences(shape.field(number)));
                }
                if (!last.add(wire, cursor)) {
                    continue;
                }
                FieldShape field = last.shape;
                if (field != null && field.oneof != FieldShape.NO_ONEOF) {
                    FieldOccurrences before = oneofs.put(field.oneof, last);
                    if (before != null && before != last) {
                        before.values.clear();
                    }
                }
            }
        }
        return found;
    }

    private Children children(FieldShape field, Occurrences values) {
        if (!field.repeated) {
            ByteWriter merged = new ByteWriter();
            for (int i = 0; i < values.size(); i++) {
                merged.raw(wire, values.from(i), values.end(i));
            }
            return new Children(field.number, List.of(merged.toByteArray()));
        }
        List<byte[]> messages = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            messages.add(Arrays.copyOfRange(wire, values.from(i), values.end(i)));
        }
        return new Children(field.number, messages);
    }

    private void known(FieldShape field, Occurrences values, ByteWriter out, int depth) {
        if (field.kind == FieldKind.MAP) {
            map(field, values, out, depth);
        } else if (field.repeated && field.kind.isPackable()) {
            elements(field, values, out);
        } else if (field.repeated) {
            for (int i = 0; i < values.size(); i++) {
                FieldWriter.tag(field.number, field.kind.wireType, out);
                value(field, values.only(i), out, depth);
                endGroup(field, out);
            }
        } else if (field.presence || extent == Extent.STORED || !isDefault(field, values)) {
            FieldWriter.tag(field.number, field.kind.wireType, out);
            value(field, values, out, depth);
            endGroup(field, out);
        }
    }

    private void elements(FieldShape field, Occurrences values, ByteWriter out) {
        ByteWriter packed = new ByteWriter();
        ByteWriter target = field.packed ? packed : out;
        for (int i = 0; i < values.size(); i++) {
            boolean isPack = values.wireType(i) != field.kind.wireType;
            for (int at = values.from(i); at < values.end(i); ) {
                int end = isPack ? FieldOccurrences.elementEnd(field, wire, at, values.end(i)) : values.end(i);
                if (!field.packed) {
                    FieldWriter.tag(field.number, field.kind.wireType, out);
                }
                scalar(field.kind, at, end, target);
                at = end;
            }
        }
        if (packed.size() > 0) {
            FieldWriter.tag(field.number, WireFormat.WIRETYPE_LENGTH_DELIMITED, out);
            out.bytes(packed.toByteArray());
        }
    }

    private void map(FieldShape field, Occurrences values, ByteWriter out, int depth) {
        FieldShape key = field.mapKey();
        FieldShape value = field.mapValue();
        TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        for (int i = 0; i < values.size(); i++) {
            Occurrences keys = new Occurrences();
            Occurrences held = new Occurrences();
            WireCursor cursor = new WireCursor(wire, values.from(i), values.end(i));
            while (cursor.next()) {
                if (cursor.number() == key.number && key.takes(cursor.wireType())) {
                    keys.add(cursor.from(), cursor.end(), cursor.wireType());
                } else if (cursor.number() == value.number && value.takes(cursor.wireType())) {
                    held.add(cursor.from(), cursor.end(), cursor.wireType());
                }
            }
            ByteWriter entry = new ByteWriter();
            FieldWriter.tag(key.number, key.kind.wireType, entry);
            value(key, keys, entry, depth + 1);
            FieldWriter.tag(value.number, value.kind.wireType, entry);
            value(value, held, entry, depth + 1);
            entries.put(mapOrder(key, keys), entry.toByteArray());
        }
        for (byte[] entry : entries.values()) {
            FieldWriter.tag(field.number, field.kind.wireType, out);
            out.bytes(entry);
        }
    }

    /** Returns the bytes that determine the order of a map entry with this key. */
    private byte[] mapOrder(FieldShape key, Occurrences keys) {
        if (key.kind == FieldKind.BYTES) {
            int last = keys.size() - 1;
            return last < 0 ? new byte[0] : Arrays.copyOfRange(wire, keys.from(last), keys.end(last));
        }
        ByteWriter order = new ByteWriter(Varint.SIZE_MAX);
        value(key, keys, order, 0);
        return order.toByteArray();
    }

    /**
     * Writes one value: for scalars the last one, or the default if there is none; with its length if the type has one.
     */
    private void value(FieldShape field, Occurrences values, ByteWriter out, int depth) {
        int last = values.size() - 1;
        switch (field.kind) {
            case MESSAGE -> {
                ByteWriter within = new ByteWriter();
                message(field.within(), values, within, depth + 1, new ArrayList<>());
                out.bytes(within.toByteArray());
            }
            case GROUP -> message(field.within(), values, out, depth + 1, new ArrayList<>());
            case BYTES -> {
                if (last < 0) {
                    out.uvarint(0);
                } else {
                    out.bytes(wire, values.from(last), values.end(last));
                }
            }
            case FIXED32, FIXED64 -> {
                if (last < 0) {
                    out.raw(new byte[field.kind == FieldKind.FIXED32 ? 4 : 8]);
                } else {
                    scalar(field.kind, values.from(last), values.end(last), out);
                }
            }
            default -> {
                if (last < 0) {
                    out.uvarint(0);
                } else {
                    scalar(field.kind, values.from(last), values.end(last), out);
                }
            }
        }
    }

    private void scalar(FieldKind kind, int from, int end, ByteWriter out) {
        if (kind.isVarint()) {
            out.uvarint(kind.normal(Varint.value(wire, from, end)));
        } else {
            out.raw(wire, from, end);
        }
    }

    private boolean isDefault(FieldShape field, Occurrences values) {
        int last = values.size() - 1;
        if (field.kind.isVarint()) {
            return field.kind.normal(Varint.value(wire, values.from(last), values.end(last))) == 0;
        }
        for (int i = values.from(last); i < values.end(last); i++) {
            if (field.kind == FieldKind.BYTES || wire[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private void unknown(int number, FieldOccurrences field, ByteWriter out, int depth) {
        Occurrences values = field.unknown;
        for (int rank = 0; rank < UnknownOrder.RANKS; rank++) {
            for (int i = 0; i < values.size(); i++) {
                if (UnknownOrder.rank(values.wireType(i)) == rank) {
                    unknownValue(number, field, values.only(i), out, depth);
                }
            }
        }
    }

    private void unknownValue(int number, FieldOccurrences field, Occurrences value, ByteWriter out, int depth) {
        int wireType = value.wireType(0);
        FieldWriter.tag(number, wireType, out);
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> {
                long raw = Varint.value(wire, value.from(0), value.end(0));
                out.uvarint(field.shape == null || !field.shape.kind.isVarint() ? raw : field.shape.kind.normal(raw));
            }
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> out.bytes(wire, value.from(0), value.end(0));
            case WireFormat.WIRETYPE_START_GROUP -> {
                message(MessageShape.UNKNOWN, value, out, depth + 1, new ArrayList<>());
                FieldWriter.tag(number, WireFormat.WIRETYPE_END_GROUP, out);
            }
            default -> out.raw(wire, value.from(0), value.end(0));
        }
    }

    private static void endGroup(FieldShape field, ByteWriter out) {
        if (field.kind == FieldKind.GROUP) {
            FieldWriter.tag(field.number, WireFormat.WIRETYPE_END_GROUP, out);
        }
    }
}
