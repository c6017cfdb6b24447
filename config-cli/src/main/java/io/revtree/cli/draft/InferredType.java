package io.revtree.cli.draft;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.ValueTrait;
import java.util.Locale;
import java.util.Objects;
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

    /** Stands for the message that has the field, whose name is chosen later. */
    public static final String OWNER = "the message itself";

    /** The number of values of a field. */
    public enum Cardinality {
        /** A key, which needs no presence. */
        ALWAYS,
        /** Without presence, an export would leave out false, 0 and the empty text. */
        OPTIONAL,
        LIST,
        TEXT_MAP,
        INTEGER_MAP;

        /** Returns the shape of the single values that such a field would hold. */
        public DataShape itemsOf(DataShape shape) {
            return switch (this) {
                case ALWAYS, OPTIONAL -> shape;
                case LIST -> Objects.requireNonNullElseGet(shape.elements(), DataShape::new);
                case TEXT_MAP, INTEGER_MAP -> shape.becomeMap();
            };
        }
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

    /** Returns whether a field of this type would take a null or an empty collection for absence. */
    public boolean losesValuesOf(DataShape shape) {
        return cardinality == Cardinality.OPTIONAL
                ? shape.has(ValueTrait.NULL) && !item.equals(VALUE)
                : shape.has(ValueTrait.NULL) || shape.has(ValueTrait.EMPTY);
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
