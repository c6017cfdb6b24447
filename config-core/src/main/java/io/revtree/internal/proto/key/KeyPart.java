package io.revtree.internal.proto.key;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.wire.WireCursor;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One field of a key. Immutable. */
final class KeyPart {

    /** The digits of 2<sup>31</sup>. Shorter numbers have one spelling, and need not be parsed to find that out. */
    private static final int UPPER_HALF_DIGITS_MIN = 10;

    final FieldDescriptor field;
    final KeyKind kind;
    final int number;

    /** The numbers of enum values by the names that they have in other schemas. */
    private final Map<String, Integer> otherNames;

    KeyPart(FieldDescriptor field, Map<String, Integer> otherNames) {
        this.otherNames = Map.copyOf(otherNames);
        this.field = field;
        this.kind = Objects.requireNonNull(KeyKind.of(field));
        this.number = field.getNumber();
    }

    /** Returns the number at the cursor. */
    long number(WireCursor cursor) {
        return switch (field.getType()) {
            case INT32, ENUM -> (int) cursor.varint();
            case UINT32 -> cursor.varint() & 0xFFFF_FFFFL;
            case SINT32 -> (int) unzigzag(cursor.varint() & 0xFFFF_FFFFL);
            case SINT64 -> unzigzag(cursor.varint());
            case SFIXED32 -> (int) cursor.fixed();
            case FIXED32, FIXED64, SFIXED64 -> cursor.fixed();
            case BOOL -> cursor.varint() == 0 ? 0 : 1;
            default -> cursor.varint();
        };
    }

    /** Returns the number that an unset field has. */
    long defaultNumber() {
        Object value = field.getDefaultValue();
        if (value instanceof Boolean flag) {
            return flag ? 1 : 0;
        }
        if (value instanceof EnumValueDescriptor named) {
            return named.getNumber();
        }
        return kind == KeyKind.UINT32 ? Integer.toUnsignedLong((Integer) value) : ((Number) value).longValue();
    }

    /** Returns the text that an unset field has, in UTF-8. */
    byte[] defaultBytes() {
        return field.getDefaultValue().toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns this part with the names that another version of its field gives the values of the enum. */
    KeyPart withNamesOf(KeyPart other) {
        if (kind != KeyKind.ENUM) {
            return this;
        }
        EnumDescriptor type = field.getEnumType();
        Map<String, Integer> names = new HashMap<>(other.otherNames);
        other.field.getEnumType().getValues().forEach(value -> names.put(value.getName(), value.getNumber()));
        names.entrySet()
                .removeIf(name ->
                        type.findValueByName(name.getKey()) != null || type.findValueByNumber(name.getValue()) == null);
        names.putAll(otherNames);
        return new KeyPart(field, names);
    }

    /** Returns the number that a text in a path stands for; null if it is not a value of this field. */
    @Nullable
    Long parse(String text) {
        Long value = kind.parse(text, field);
        Integer other = value == null ? otherNames.get(text) : null;
        return other == null ? value : Long.valueOf(other);
    }

    /** Returns whether a value can have several spellings: an unsigned number, or an enum value with several names. */
    boolean hasAliases() {
        return kind == KeyKind.ENUM
                ? !otherNames.isEmpty() || field.getEnumType().getOptions().getAllowAlias()
                : kind.isUnsigned();
    }

    /** Returns all spellings of the value that the tree spells in one way. */
    List<String> spellings(String text) {
        if (kind == KeyKind.ENUM) {
            return names(text);
        }
        String signed = signedSpelling(text);
        return signed.equals(text) ? List.of(text) : List.of(text, signed);
    }

    /** Returns an unsigned number as Java's getters return it, and any other text unchanged. */
    String signedSpelling(String text) {
        Long value = kind.isUnsigned() && text.length() >= UPPER_HALF_DIGITS_MIN ? kind.parse(text, field) : null;
        if (value == null) {
            return text;
        }
        return Long.toString(kind == KeyKind.UINT32 ? value.intValue() : value.longValue());
    }

    /** Returns the name of an enum value that is given by its number, and any other text unchanged. */
    String enumName(String text) {
        Long number = kind == KeyKind.ENUM ? KeyKind.INT32.parse(text, field) : null;
        return number == null ? text : kind.format(number, field);
    }

    /** Returns all names of the enum value with a name; the text itself if it is the number of a nameless value. */
    private List<String> names(String text) {
        EnumValueDescriptor value = field.getEnumType().findValueByName(text);
        if (value == null) {
            return List.of(text);
        }
        Stream<String> own = field.getEnumType().getValues().stream()
                .filter(other -> other.getNumber() == value.getNumber())
                .map(EnumValueDescriptor::getName);
        Stream<String> others = otherNames.entrySet().stream()
                .filter(other -> other.getValue() == value.getNumber())
                .map(Map.Entry::getKey);
        return Stream.concat(own, others).toList();
    }

    /** Returns a description of valid values, for messages. */
    String expected() {
        String what = switch (kind) {
            case STRING -> "a string";
            case INT32 -> "a whole number of 32 bits";
            case INT64 -> "a whole number of 64 bits";
            case UINT32 -> "an unsigned whole number of 32 bits";
            case UINT64 -> "an unsigned whole number of 64 bits";
            case BOOL -> "true or false";
            case ENUM -> "the name of a value of " + field.getEnumType().getFullName();
        };
        return "%s (%s)".formatted(field.getName(), what);
    }

    private static long unzigzag(long value) {
        return (value >>> 1) ^ -(value & 1);
    }
}
