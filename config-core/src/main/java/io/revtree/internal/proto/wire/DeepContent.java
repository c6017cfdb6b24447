package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.diff3.Leaves;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of canonical messages as deep merges see it: with the message in each Any, whose bytes need not be
 * canonical. A depth is the number of messages around a value. An Any more than 100 messages deep is not unpacked.
 */
public final class DeepContent {

    private static final String ANY = "google.protobuf.Any";
    private static final int ANY_URL = 1;
    private static final int ANY_VALUE = 2;

    /** The messages of a Struct. Their fields are not steps of field paths. */
    private static final Set<String> FREE_FORM =
            Set.of("google.protobuf.Struct", "google.protobuf.Value", "google.protobuf.ListValue");

    /**
     * The message in an Any.
     *
     * @param url the field with the type's URL
     * @param message the message in canonical form
     */
    record Packed(Slice url, MessageShape shape, Slice message) {

        /** Returns the Any with another message. */
        Slice with(Slice other) {
            ByteWriter any = new ByteWriter();
            url.writeTo(any);
            if (!other.isEmpty()) {
                FieldWriter.tag(ANY_VALUE, WireFormat.WIRETYPE_LENGTH_DELIMITED, any);
                any.bytes(other.toByteArray());
            }
            return Slice.of(any.toByteArray());
        }
    }

    private final DeepTypes types;

    public DeepContent(DeepTypes types) {
        this.types = types;
    }

    static boolean isAny(MessageShape shape) {
        return shape.fullName().equals(ANY);
    }

    static boolean isFreeForm(MessageShape shape) {
        return FREE_FORM.contains(shape.fullName());
    }

    /** Returns whether a type merges only as a whole: it is ATOMIC, or JSON writes it as a single value. */
    static boolean isOneValue(MessageShape shape) {
        String name = shape.fullName();
        return shape.isAtomic()
                || (name.startsWith("google.protobuf.")
                        && !isFreeForm(shape)
                        && (name.endsWith("Value") || name.endsWith(".FieldMask")));
    }

    /** Returns the field of the elements by which a list is aligned; null if there is none. */
    @Nullable
    FieldShape mergeKey(FieldShape list) {
        String name = types.mergeKey(list.descriptor);
        return name == null ? null : list.within().field(name);
    }

    /** Returns the message in an Any; null if its type is unknown, or its bytes are not a message. */
    @Nullable
    Packed unpack(Slice any, int depth) {
        WireCursor cursor = any.cursor();
        if (depth > WireCursor.DEPTH_MAX || !isBytes(cursor, ANY_URL)) {
            return null;
        }
        Slice urlField = any.part(cursor.start(), cursor.end());
        String url = new String(any.part(cursor.from(), cursor.end()).toByteArray(), StandardCharsets.UTF_8);
        MessageShape shape = url.contains("/") ? types.packed(url.substring(url.lastIndexOf('/') + 1)) : null;
        boolean isEmpty = cursor.position() == any.end();
        if (shape == null || (!isEmpty && (!isBytes(cursor, ANY_VALUE) || cursor.position() != any.end()))) {
            return null;
        }
        try {
            Slice message = isEmpty ? Slice.EMPTY : any.part(cursor.from(), cursor.end());
            return new Packed(
                    urlField, shape, message.isProven(shape) ? message : Slice.canonical(shape, message.toByteArray()));
        } catch (CorruptObjectException | LimitExceededException e) {
            return null; // an Any can hold any bytes
        }
    }

    private static boolean isBytes(WireCursor cursor, int number) {
        return cursor.next() && cursor.number() == number && cursor.wireType() == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /** Returns the own fields of a node in a form that is equal for all their encodings. */
    public byte[] normal(MessageShape shape, byte[] own) {
        return normal(shape, Slice.canonical(shape, own), 0).toByteArray();
    }

    /** Returns own fields in their normal form, except that a field with the content of a model's field has the bytes of that. */
    public byte[] encodedLike(MessageShape shape, byte[] own, byte[] model) {
        Map<Integer, Slice> ofModel = Slice.canonical(shape, model).runs();
        ByteWriter out = new ByteWriter();
        boolean isModel = true;
        Map<Integer, Slice> runs = Slice.canonical(shape, own).runs();
        for (Map.Entry<Integer, Slice> run : runs.entrySet()) {
            Slice normal = normalFields(shape, run.getValue(), 0);
            Slice there = ofModel.get(run.getKey());
            boolean isEqual = there != null && normalFields(shape, there, 0).holdsSame(normal);
            (there != null && isEqual ? there : normal).writeTo(out);
            isModel &= isEqual;
        }
        return isModel && runs.size() == ofModel.size() ? model : out.toByteArray();
    }

    /** Returns a message in which each Any is canonical too. */
    Slice normal(MessageShape shape, Slice message, int depth) {
        Packed packed = isAny(shape) ? unpack(message, depth) : null;
        return packed == null
                ? normalFields(shape, message, depth)
                : packed.with(normal(packed.shape, packed.message, depth + 1));
    }

    /** Returns fields of a message as {@link #normal} does; the slice itself if they have no Any. */
    Slice normalFields(MessageShape shape, Slice fields, int depth) {
        ByteWriter out = null;
        int written = fields.from();
        WireCursor cursor = fields.cursor();
        while (cursor.next()) {
            FieldShape field = shape.field(cursor.number());
            if (field == null || field.message == null || !field.takes(cursor.wireType())) {
                continue;
            }
            Slice value = fields.part(cursor.from(), cursor.end());
            Slice normal = normal(field.message, value, depth + 1);
            if (normal != value) {
                out = out == null ? new ByteWriter() : out;
                fields.part(written, cursor.start()).writeTo(out);
                FieldWriter.message(field, normal.toByteArray(), out);
                written = cursor.position();
            }
        }
        if (out == null) {
            return fields;
        }
        fields.part(written, fields.end()).writeTo(out);
        return Slice.of(out.toByteArray());
    }

    /** Adds the leaves in the own fields of a node, whose place has a hash, and whose fields each have a weight. */
    public void addLeaves(MessageShape shape, byte[] own, long place, double weight, Leaves leaves) {
        addFields(shape, Slice.canonical(shape, own), new LeafPosition(place, weight, 0), leaves);
    }

    /** Returns the leaves of an element; none if it merges only as a whole. */
    Leaves leaves(MessageShape shape, Slice element, int depth) {
        Leaves leaves = new Leaves();
        boolean _ = addParts(shape, element, new LeafPosition(0, 1, depth), leaves);
        return leaves;
    }

    private record LeafPosition(long hash, double weight, int depth) {

        LeafPosition within(Slice name) {
            return new LeafPosition(Leaves.hash(hash, name.toByteArray()), weight, depth + 1);
        }

        void add(Slice value, Leaves leaves) {
            leaves.add(Leaves.hash(hash, value.toByteArray()), weight);
        }
    }

    /** Adds the leaves within a message, and returns false if it is a leaf itself. */
    private boolean addParts(MessageShape shape, Slice message, LeafPosition place, Leaves leaves) {
        Packed packed = isAny(shape) ? unpack(message, place.depth) : null;
        if (packed != null) {
            return addParts(packed.shape, packed.message, place.within(packed.url), leaves);
        }
        if (isOneValue(shape) || message.isEmpty() || isFreeScalar(shape, message)) {
            return false;
        }
        addFields(shape, message, place, leaves);
        return true;
    }

    /** Returns whether a message is a value in a Struct that is neither an object nor a list. */
    private static boolean isFreeScalar(MessageShape shape, Slice message) {
        FieldShape kind = isFreeForm(shape) ? shape.field(message.runs().firstKey()) : null;
        return kind != null && kind.message == null;
    }

    private void addFields(MessageShape shape, Slice message, LeafPosition place, Leaves leaves) {
        for (Map.Entry<Integer, Slice> run : message.runs().entrySet()) {
            FieldShape field = shape.field(run.getKey());
            long hash = Leaves.hash(place.hash, run.getKey());
            if (field == null) {
                new LeafPosition(hash, place.weight, place.depth).add(run.getValue(), leaves);
                continue;
            }
            // Positions are no part of a place, since an insertion would change those of all later elements.
            List<Slice> values = run.getValue().elements(field);
            LeafPosition each = new LeafPosition(hash, place.weight, place.depth + 1);
            boolean isList = field.repeated && field.kind != FieldKind.MAP;
            Leaves within = isList ? new Leaves() : leaves;
            for (Slice value : values) {
                if (field.kind == FieldKind.MAP && field.mapValue().message != null) {
                    addValue(field.mapValue().message, value.entryMessage(), each.within(value.entryKey()), within);
                } else {
                    addValue(field.kind == FieldKind.MAP ? null : field.message, value, each, within);
                }
            }
            if (isList) {
                leaves.addAll(within, place.weight);
            }
        }
    }

    private void addValue(@Nullable MessageShape shape, Slice value, LeafPosition place, Leaves leaves) {
        if (shape == null) {
            place.add(value, leaves);
        } else if (!addParts(shape, value, place, leaves)) {
            place.add(normal(shape, value, place.depth), leaves);
        }
    }
}
