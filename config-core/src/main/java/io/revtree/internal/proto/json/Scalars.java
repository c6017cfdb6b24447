package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts numbers, strings, bytes and enums to protobuf's JSON mapping, and back from all its spellings. */
final class Scalars {

    /** Longer numbers are refused, because the time to convert them grows with the square of their length. */
    static final int DIGITS_MAX = 1000;

    private static final BigInteger UINT64_MAX =
            BigInteger.ONE.shiftLeft(Long.SIZE).subtract(BigInteger.ONE);
    private static final String DOUBLE = "double";
    private static final String FLOAT = "float";

    private static final Map<String, Boolean> BOOL_WORDS = Map.of("yes", true, "on", true, "no", false, "off", false);

    private Scalars() {}

    static JsonElement json(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> new JsonPrimitive((Integer) value);
            case UINT32, FIXED32 -> new JsonPrimitive(Integer.toUnsignedLong((Integer) value));
            case INT64, SINT64, SFIXED64 -> new JsonPrimitive(value.toString());
            case UINT64, FIXED64 -> new JsonPrimitive(Long.toUnsignedString((Long) value));
            case FLOAT -> json((Float) value);
            case DOUBLE -> json((Double) value);
            case BOOL -> new JsonPrimitive((Boolean) value);
            case STRING -> new JsonPrimitive((String) value);
            case BYTES -> json((ByteString) value);
            case ENUM -> json((EnumValueDescriptor) value);
            case MESSAGE, GROUP -> throw new IllegalArgumentException(field + " is a message");
        };
    }

    static JsonPrimitive json(ByteString bytes) {
        return new JsonPrimitive(Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    private static JsonElement json(Float number) {
        int bits = Float.floatToRawIntBits(number);
        if (number.isNaN() && bits != Float.floatToIntBits(Float.NaN)) {
            return OpaqueForm.of(
                    FLOAT, ByteString.copyFrom(littleEndian(Float.BYTES).putInt(0, bits)));
        }
        return Float.isFinite(number) ? new JsonPrimitive(number) : new JsonPrimitive(number.toString());
    }

    private static JsonElement json(Double number) {
        long bits = Double.doubleToRawLongBits(number);
        if (number.isNaN() && bits != Double.doubleToLongBits(Double.NaN)) {
            return OpaqueForm.of(
                    DOUBLE, ByteString.copyFrom(littleEndian(Double.BYTES).putLong(0, bits)));
        }
        return Double.isFinite(number) ? new JsonPrimitive(number) : new JsonPrimitive(number.toString());
    }

    private static ByteBuffer littleEndian(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static JsonElement json(EnumValueDescriptor value) {
        if (isNullValue(value.getType()) && value.getNumber() == 0) {
            return JsonNull.INSTANCE;
        }
        boolean unrecognized = value.getIndex() < 0;
        return unrecognized ? new JsonPrimitive(value.getNumber()) : new JsonPrimitive(value.getName());
    }

    static boolean isNullValue(EnumDescriptor type) {
        return type.getFullName().equals("google.protobuf.NullValue");
    }

    /** Returns the field value that {@code json} represents; {@code json} must not be null. */
    static Object value(FieldDescriptor field, JsonElement json) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> (int) whole(json, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case UINT32, FIXED32 -> (int) whole(json, 0, 0xFFFF_FFFFL);
            case INT64, SINT64, SFIXED64 -> whole(json, Long.MIN_VALUE, Long.MAX_VALUE);
            case UINT64, FIXED64 -> whole(json, BigInteger.ZERO, UINT64_MAX);
            case FLOAT -> {
                ByteBuffer bits = bits(json, FLOAT, Float.BYTES);
                yield bits == null ? (float) number(json, true) : bits.getFloat();
            }
            case DOUBLE -> {
                ByteBuffer bits = bits(json, DOUBLE, Double.BYTES);
                yield bits == null ? number(json, false) : bits.getDouble();
            }
            case BOOL -> {
                Boolean word = FileForm.hasPlainSpelling(field.getFile())
                        ? BOOL_WORDS.get(text(json).toLowerCase(Locale.ROOT))
                        : null;
                yield word == null ? bool(json) : word;
            }
            case STRING -> string(json);
            case BYTES -> bytes(json);
            case ENUM -> enumValue(field.getEnumType(), json);
            case MESSAGE, GROUP -> throw new IllegalArgumentException(field + " is a message");
        };
    }

    /** Returns the content of a string, or a number or a bool as it is written. */
    static String text(JsonElement json) {
        try {
            return json.getAsString();
        } catch (UnsupportedOperationException | IllegalStateException e) {
            throw new UnfitJsonException(json, "stands where a single value belongs");
        }
    }

    private static long whole(JsonElement given, long min, long max) {
        JsonElement json = UntypedScalar.typed(given);
        try {
            long number = Long.parseLong(text(json));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // 5.0 and 5e0 are whole numbers too
        }
        return whole(json, BigInteger.valueOf(min), BigInteger.valueOf(max));
    }

    private static long whole(JsonElement given, BigInteger min, BigInteger max) {
        JsonElement json = UntypedScalar.typed(given);
        String text = text(json);
        try {
            BigDecimal number = text.length() > DIGITS_MAX ? null : new BigDecimal(text);
            // The exponent is checked first, so that 1e999999999 is not expanded.
            if (number != null && Math.abs((long) number.scale()) <= DIGITS_MAX) {
                BigInteger whole = number.toBigIntegerExact();
                if (whole.compareTo(min) >= 0 && whole.compareTo(max) <= 0) {
                    return whole.longValue();
                }
            }
        } catch (ArithmeticException | NumberFormatException e) {
            // refused below
        }
        throw new UnfitJsonException(json, "is not a whole number from " + min + " to " + max);
    }

    /** Returns the bits of a number in the opaque form; null if the number is in another form. */
    private static @Nullable ByteBuffer bits(JsonElement json, String type, int size) {
        ByteString bytes = OpaqueForm.bytes(json, type);
        if (bytes != null && bytes.size() != size) {
            throw new UnfitJsonException(json, "does not have the " + size + " bytes of a " + type);
        }
        return bytes == null ? null : bytes.asReadOnlyByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    private static double number(JsonElement given, boolean isFloat) {
        JsonElement json = UntypedScalar.typed(given);
        String text = text(json);
        try {
            double number = Double.parseDouble(text);
            double kept = isFloat ? (float) number : number;
            // Java also accepts 1d and 0x1p3, but a user who writes 1d means a day.
            boolean isNumber =
                    Double.isFinite(kept) && text.chars().noneMatch(c -> Character.isLetter(c) && c != 'e' && c != 'E');
            if ((isNumber && !isUnderflow(text, kept)) || text.endsWith("NaN") || text.endsWith("Infinity")) {
                return kept;
            }
        } catch (NumberFormatException e) {
            // refused below
        }
        throw new UnfitJsonException(json, "is not a number that a " + (isFloat ? FLOAT : DOUBLE) + " can hold");
    }

    /** Returns whether a number has become zero though its text is not. */
    static boolean isUnderflow(String text, double number) {
        return number == 0 && text.chars().takeWhile(c -> c != 'e' && c != 'E').anyMatch(c -> c >= '1' && c <= '9');
    }

    private static boolean bool(JsonElement json) {
        return switch (text(UntypedScalar.typed(json))) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new UnfitJsonException(json, "is neither true nor false");
        };
    }

    static String string(JsonElement json) {
        String text = text(json);
        if (hasSurrogate(text) && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new UnfitJsonException("the text has half a character (\\uD800 to \\uDFFF without its other half)");
        }
        return text;
    }

    private static boolean hasSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** Decodes a base64 string in the standard or the URL-safe alphabet. */
    static ByteString bytes(JsonElement json) {
        String text = text(json);
        boolean forUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
        try {
            return ByteString.copyFrom((forUrls ? Base64.getUrlDecoder() : Base64.getDecoder()).decode(text));
        } catch (IllegalArgumentException e) {
            throw new UnfitJsonException(json, "is not base64");
        }
    }

    private static EnumValueDescriptor enumValue(EnumDescriptor type, JsonElement json) {
        EnumValueDescriptor named = type.findValueByName(text(json));
        if (named != null) {
            return named;
        }
        EnumValueDescriptor numbered = numbered(type, json);
        if (numbered == null) {
            List<String> names =
                    type.getValues().stream().map(EnumValueDescriptor::getName).toList();
            String upper = text(json).toUpperCase(Locale.ROOT);
            throw new UnfitJsonException(
                    json,
                    "is not a value of " + type.getFullName() + "; "
                            + (names.contains(upper)
                                    ? "did you mean " + upper + "?"
                                    : Misspelling.advice(text(json), names)));
        }
        return numbered;
    }

    private static @Nullable EnumValueDescriptor numbered(EnumDescriptor type, JsonElement json) {
        try {
            int number = (int) whole(json, Integer.MIN_VALUE, Integer.MAX_VALUE);
            return type.isClosed() ? type.findValueByNumber(number) : type.findValueByNumberCreatingIfUnknown(number);
        } catch (UnfitJsonException e) {
            return null;
        }
    }
}
