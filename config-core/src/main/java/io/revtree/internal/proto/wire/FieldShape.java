package io.revtree.internal.proto.wire;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The properties of a field that its encoding depends on. Immutable once its {@link MessageShape} is built. */
final class FieldShape {

    static final int NO_ONEOF = -1;

    /** The declaration; that of the program if it has the field. */
    final FieldDescriptor descriptor;

    final int number;
    final String name;
    final FieldRole role;
    final FieldKind kind;
    final boolean repeated;
    final boolean packed;
    final boolean isString;
    /** True if a field that is set to its default differs from an unset one. */
    final boolean presence;
    /** Index of the real oneof that contains the field. */
    final int oneof;
    /** The type of a message or group; for a map, that of its entries. */
    final @Nullable MessageShape message;

    /** The declared numbers of a closed enum; empty for any other field. */
    private final Set<Integer> enumValues;

    FieldShape(FieldDescriptor descriptor, FieldRole role, @Nullable MessageShape message) {
        this.descriptor = descriptor;
        this.number = descriptor.getNumber();
        this.name = descriptor.getName();
        this.role = role;
        this.kind = FieldKind.of(descriptor);
        this.repeated = descriptor.isRepeated();
        this.packed = descriptor.isPacked();
        this.isString = descriptor.getType() == FieldDescriptor.Type.STRING;
        this.presence = descriptor.hasPresence();
        OneofDescriptor real = descriptor.getRealContainingOneof();
        this.oneof = real == null ? NO_ONEOF : real.getIndex();
        this.message = message;
        this.enumValues = kind == FieldKind.CLOSED_ENUM
                ? descriptor.getEnumType().getValues().stream()
                        .map(EnumValueDescriptor::getNumber)
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    /** Creates a field that the tree has and the program does not know. Its name is its number. */
    FieldShape(FieldShape tree, int oneof) {
        this(tree, tree, Integer.toString(tree.number), tree.role, oneof, tree.message);
    }

    /**
     * Creates a field that program and tree both have. It is packed as the tree demands, and has the enum values of
     * both.
     */
    FieldShape(FieldShape program, FieldShape tree, int oneof, @Nullable MessageShape message) {
        this(program, tree, program.name, program.role.isStored() ? program.role : tree.role, oneof, message);
    }

    private FieldShape(
            FieldShape program,
            FieldShape tree,
            String name,
            FieldRole role,
            int oneof,
            @Nullable MessageShape message) {
        this.descriptor = program.descriptor;
        this.number = tree.number;
        this.name = name;
        this.role = role;
        this.kind = program.kind == FieldKind.CLOSED_ENUM ? tree.kind : program.kind;
        this.repeated = tree.repeated;
        this.packed = tree.packed;
        this.isString = tree.isString;
        this.presence = program.presence || tree.presence;
        this.oneof = oneof;
        this.message = message;
        Set<Integer> values = new HashSet<>(program.enumValues);
        values.addAll(tree.enumValues);
        this.enumValues = Set.copyOf(values);
    }

    /**
     * Returns whether a value with this wire type belongs to the field. Others are unknown fields with the same number.
     */
    boolean takes(int wireType) {
        return wireType == kind.wireType
                || (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && repeated && kind.isPackable());
    }

    /**
     * Returns whether the field's enum declares a number; always true if the enum is open or the field is not an enum.
     */
    boolean knows(long value) {
        return kind != FieldKind.CLOSED_ENUM || enumValues.contains((int) value);
    }

    /** Returns whether the field is a single message or group, whose fields can be compared. */
    boolean isSingleMessage() {
        return !repeated && (kind == FieldKind.MESSAGE || kind == FieldKind.GROUP);
    }

    boolean leadsToGuard() {
        return message != null && message.isGuarded();
    }

    /** Returns the shape of the message, group or map entry in this field. */
    MessageShape within() {
        return Objects.requireNonNull(message, name);
    }

    /** Returns the key field of a map. */
    FieldShape mapKey() {
        return within().known(1);
    }

    /** Returns the value field of a map. */
    FieldShape mapValue() {
        return within().known(2);
    }
}
