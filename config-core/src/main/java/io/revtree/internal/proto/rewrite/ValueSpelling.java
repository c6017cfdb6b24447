package io.revtree.internal.proto.rewrite;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.revtree.internal.proto.rewrite.MigrationProtos.EnumValue;
import io.revtree.internal.proto.rewrite.MigrationProtos.Place;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The text of a scalar value, through which a migration changes its type. A text fits a type only if the value has that same text again, so
 * no conversion loses anything. These rules are a part of the stored format: old commits are converted by them for ever.
 */
public final class ValueSpelling {

    /** No number has a longer text. */
    private static final int NUMBER_CHARS_MAX = 32;

    private ValueSpelling() {}

    static FieldDescriptor.Type typeOf(Place place) {
        return FieldDescriptor.Type.valueOf(FieldDescriptorProto.Type.forNumber(place.getType()));
    }

    static int wireTypeOf(Place place) {
        return WireFormat.FieldType.valueOf(typeOf(place).name()).getWireType();
    }

    /** Returns the type for people. */
    public static String described(Place place) {
        return (place.getIsRepeated() ? "repeated " : "") + typeOf(place).name().toLowerCase(Locale.ROOT);
    }

    /** Returns the text of a value; null for bytes that are not UTF-8. An enum value without a name has its number. */
    public static @Nullable String text(Place place, WireValue value) {
        long bits = value.bits();
        return switch (typeOf(place)) {
            case INT32, SFIXED32 -> Integer.toString((int) bits);
            case UINT32, FIXED32 -> Integer.toUnsignedString((int) bits);
            case SINT32 -> Integer.toString(CodedInputStream.decodeZigZag32((int) bits));
            case INT64, SFIXED64 -> Long.toString(bits);
            case UINT64, FIXED64 -> Long.toUnsignedString(bits);
            case SINT64 -> Long.toString(CodedInputStream.decodeZigZag64(bits));
            case BOOL -> Boolean.toString(bits != 0);
            case FLOAT -> decimal(Float.intBitsToFloat((int) bits), true);
            case DOUBLE -> decimal(Double.longBitsToDouble(bits), false);
            case ENUM ->
                place.getValuesList().stream()
                        .filter(each -> each.getNumber() == (int) bits)
                        .map(EnumValue::getName)
                        .findFirst()
                        .orElse(Integer.toString((int) bits));
            case STRING, BYTES, MESSAGE, GROUP ->
                value.bytes().isValidUtf8() ? value.bytes().toStringUtf8() : null;
        };
    }

    /** Returns the shortest text of a number. {@link Double#toString} differs between versions of Java. */
    private static String decimal(double value, boolean isFloat) {
        if (value == 0 || !Double.isFinite(value)) {
            return Double.toString(value).replace(".0", "");
        }
        BigDecimal exact = new BigDecimal(value);
        for (int digits = 1; ; digits++) {
            BigDecimal near = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
            String text = near.toString();
            if ((isFloat ? Float.parseFloat(text) : Double.parseDouble(text)) == value) {
                return Math.abs(value) >= 1e-6 && Math.abs(value) < 1e21 ? near.toPlainString() : text;
            }
        }
    }

    /** Returns the value with a text; null if the type has none. */
    public static @Nullable WireValue value(Place place, String text) {
        int wireType = wireTypeOf(place);
        if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            return WireValue.of(ByteString.copyFromUtf8(text));
        }
        if (typeOf(place) == FieldDescriptor.Type.ENUM) {
            return place.getValuesList().stream()
                    .filter(each -> each.getName().equals(text))
                    .map(each -> WireValue.of(wireType, each.getNumber()))
                    .findFirst()
                    .orElse(null);
        }
        try {
            WireValue value = text.length() > NUMBER_CHARS_MAX ? null : WireValue.of(wireType, bits(place, text));
            String again = value == null ? null : text(place, value);
            return text.equals(again) || text.equals(again + ".0") ? value : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static long bits(Place place, String text) {
        return switch (typeOf(place)) {
            case INT32 -> Integer.parseInt(text);
            case SFIXED32 -> Integer.toUnsignedLong(Integer.parseInt(text));
            case UINT32, FIXED32 -> Integer.toUnsignedLong(Integer.parseUnsignedInt(text));
            case SINT32 -> Integer.toUnsignedLong(CodedOutputStream.encodeZigZag32(Integer.parseInt(text)));
            case UINT64, FIXED64 -> Long.parseUnsignedLong(text);
            case SINT64 -> CodedOutputStream.encodeZigZag64(Long.parseLong(text));
            case BOOL -> text.equals("true") ? 1 : 0;
            case FLOAT -> Integer.toUnsignedLong(Float.floatToIntBits(Float.parseFloat(text)));
            case DOUBLE -> Double.doubleToLongBits(Double.parseDouble(text));
            default -> Long.parseLong(text);
        };
    }
}
