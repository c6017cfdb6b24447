package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Converts the numbers of free JSON, which are doubles. No schema tells their author so, and a long number is often an id: so a
 * number that would lose digits before the decimal point is refused.
 */
final class FreeNumber {

    /** The largest number up to which a double holds every whole number. */
    static final long WHOLE_MAX = 1L << 53;

    private FreeNumber() {}

    /** Returns a whole number without a fraction: it is a port or a count, which many readers refuse as 8080.0. */
    static JsonPrimitive json(double number) {
        long whole = (long) number;
        boolean isExact = Math.abs(whole) <= WHOLE_MAX
                && Double.doubleToLongBits((double) whole) == Double.doubleToLongBits(number); // -0.0 is not 0
        return isExact ? new JsonPrimitive(whole) : new JsonPrimitive(number);
    }

    /** Returns the double that a JSON number stands for. */
    static double value(JsonElement json) {
        String text = Scalars.text(json);
        double number = Double.parseDouble(text);
        if (!Double.isFinite(number) || Scalars.isUnderflow(text, number)) {
            throw refused(json, "is out of range for free JSON, whose numbers are doubles");
        }
        if (losesDigits(text, number)) {
            throw refused(json, "has too many digits for free JSON, whose numbers are doubles");
        }
        return number;
    }

    /** Returns whether a finite double lacks digits that its text has before the decimal point. */
    static boolean losesDigits(String text, double number) {
        return Math.abs(number) >= WHOLE_MAX && !isFormOf(text, number);
    }

    private static UnfitJsonException refused(JsonElement json, String problem) {
        return new UnfitJsonException(
                json,
                problem + "; write it as a text, in quotes: "
                        + UnfitJsonException.shown(new JsonPrimitive(Scalars.text(json))),
                problem + "; write it as a text, in quotes");
    }

    /** Returns whether a text is one of those that programs write for a double, so that whatever they have read can be written back. */
    private static boolean isFormOf(String text, double number) {
        if (text.length() > Scalars.DIGITS_MAX) {
            return false;
        }
        BigDecimal written = new BigDecimal(text).stripTrailingZeros();
        BigDecimal held = new BigDecimal(number);
        if (text.contains("e") || text.contains("E")) {
            // A program on Java 17 does not always write the fewest digits, nor the nearest last one.
            return written.subtract(held).abs().compareTo(written.ulp()) < 0;
        }
        return written.compareTo(held) == 0 || isShortest(written, held);
    }

    /** Returns whether a number has the fewest digits that identify a double. JavaScript, Go and jq write these, and fill up with zeros. */
    private static boolean isShortest(BigDecimal written, BigDecimal held) {
        int digits = written.precision();
        return rounded(held, digits).compareTo(written) == 0
                && (digits == 1 || rounded(held, digits - 1).doubleValue() != held.doubleValue());
    }

    private static BigDecimal rounded(BigDecimal number, int digits) {
        return number.round(new MathContext(digits, RoundingMode.HALF_EVEN));
    }
}
