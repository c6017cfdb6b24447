package io.revtree.cli.draft;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The type of a field.
 *
 * @param item the type of a single value: a scalar type, or a full name behind a dot; empty for an inferred message
 * @param message the inferred message that the type is or contains
 * @param isSecret whether the field needs the mark of a secret
 */
public record InferredType(
        Cardinality cardinality, String item, @Nullable InferredMessage message, boolean isSecret) {
    public static final String VALUE = ".google.protobuf.Value";
    public static final String STRUCT = ".google.protobuf.Struct";
    public static final String LIST_VALUE = ".google.protobuf.ListValue";

    /** With plain spelling, it writes 60.0 where a double writes 60. */
    public static final String DOUBLE_VALUE = ".google.protobuf.DoubleValue";

    /** The number of values of a field. */
    public enum Cardinality {
        /** A key, which needs no presence. */
        ALWAYS,
        /** Without presence, an export would leave out false, 0 and the empty text. */
        OPTIONAL,
        LIST,
        TEXT_MAP,
        INTEGER_MAP
    }

    public static InferredType of(String item) {
        return new InferredType(Cardinality.OPTIONAL, item, null, false);
    }

    public static InferredType of(FieldDescriptor field) {
        FieldDescriptor item = StoredFields.item(field);
        InferredType single = of(
                switch (item.getJavaType()) {
                    case MESSAGE -> "." + item.getMessageType().getFullName();
                    case ENUM -> "." + item.getEnumType().getFullName();
                    default -> item.getType().name().toLowerCase(Locale.ROOT);
                });
        if (!field.isMapField()) {
            return field.isRepeated() ? single.as(Cardinality.LIST) : single;
        }
        return single.as(
                field.getMessageType().findFieldByNumber(1).getType() == FieldDescriptor.Type.STRING
                        ? Cardinality.TEXT_MAP
                        : Cardinality.INTEGER_MAP);
    }

    public InferredType as(Cardinality other) {
        return new InferredType(other, item, message, isSecret);
    }

    public boolean isMap() {
        return cardinality == Cardinality.TEXT_MAP || cardinality == Cardinality.INTEGER_MAP;
    }

    /** Returns whether the values are free JSON. */
    public boolean isFree() {
        return Set.of(VALUE, STRUCT, LIST_VALUE).contains(item);
    }

    /** Returns the type for people. */
    public String text() {
        String name = item.substring(item.lastIndexOf('.') + 1);
        return switch (cardinality) {
            case ALWAYS, OPTIONAL -> name;
            case LIST -> "repeated " + name;
            case TEXT_MAP -> "map<string, " + name + ">";
            case INTEGER_MAP -> "map<integer, " + name + ">";
        };
    }
}
