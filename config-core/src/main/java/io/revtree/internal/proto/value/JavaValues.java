package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.ProtocolMessageEnum;
import com.google.protobuf.Value;
import io.revtree.internal.proto.key.KeyKind;
import java.math.BigInteger;
import java.util.List;

/** Conversion of the values that Java programs have at hand into those that protobuf's reflection takes. */
final class JavaValues {

    static final Value EMPTY_LIST =
            Value.newBuilder().setListValue(ListValue.getDefaultInstance()).build();

    /** The greatest whole number up to which a double has them all. */
    private static final long EXACT_MAX = 1L << 53;

    private JavaValues() {}

    /**
     * Returns the value of a field for a generated enum, an int for a long, an unsigned number in a wider type, or a scalar of free
     * JSON. Any other value is returned as it is.
     */
    static Object forField(FieldDescriptor field, Object given) {
        if (given instanceof List<?> items) {
            return items.stream().map(item -> forField(field, item)).toList();
        }
        return switch (field.getJavaType()) {
            case INT -> unsigned32(field, given);
            case LONG -> given instanceof Integer number ? Long.valueOf(number) : unsigned64(field, given);
            case ENUM -> given instanceof ProtocolMessageEnum constant ? constant(field, constant) : given;
            case MESSAGE -> field.getMessageType().getFullName().equals(Parts.VALUE) ? free(given) : given;
            default -> given;
        };
    }

    private static Object unsigned32(FieldDescriptor field, Object given) {
        return KeyKind.of(field) == KeyKind.UINT32 && given instanceof Long number && number >>> Integer.SIZE == 0
                ? Integer.valueOf(number.intValue())
                : given;
    }

    private static Object unsigned64(FieldDescriptor field, Object given) {
        return KeyKind.of(field) == KeyKind.UINT64
                        && given instanceof BigInteger number
                        && number.shiftRight(Long.SIZE).signum() == 0
                ? Long.valueOf(number.longValue())
                : given;
    }

    private static Object constant(FieldDescriptor field, ProtocolMessageEnum constant) {
        boolean fits = constant.getDescriptorForType()
                .getFullName()
                .equals(field.getEnumType().getFullName());
        EnumValueDescriptor known = fits ? field.getEnumType().findValueByNumber(constant.getNumber()) : null;
        return known == null ? constant : known;
    }

    private static Object free(Object given) {
        Value.Builder value = Value.newBuilder();
        if (given instanceof String text) {
            return value.setStringValue(text).build();
        }
        if (given instanceof Boolean flag) {
            return value.setBoolValue(flag).build();
        }
        boolean isExact = given instanceof Integer
                || given instanceof Double
                || (given instanceof Long number && -EXACT_MAX <= number && number <= EXACT_MAX);
        return isExact ? value.setNumberValue(((Number) given).doubleValue()).build() : given;
    }
}
