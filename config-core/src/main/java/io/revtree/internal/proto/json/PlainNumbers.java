package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;

/** Spells floating-point numbers as people write them: 3, 20000000 and 0.0001, where Java has 3.0, 2.0E7 and 1.0E-4. */
final class PlainNumbers {
    /** The smallest number that {@link BigDecimal} writes without an exponent. */
    private static final double MIN = 1e-6;

    private PlainNumbers() {}

    /** Returns a value with all its numbers in this spelling. Lists and objects are changed in place. */
    static JsonElement of(JsonElement json) {
        if (json instanceof JsonObject object) {
            object.asMap().replaceAll((name, member) -> of(member));
        } else if (json instanceof JsonArray list) {
            list.asList().replaceAll(PlainNumbers::of);
        }
        return withDecimals(json, 0);
    }

    /** Returns a number with at least some decimals, and any other value as it is. */
    static JsonElement withDecimals(JsonElement json, int decimalsMin) {
        if (json instanceof JsonPrimitive number && number.isNumber() && isOrdinary(number.getAsDouble())) {
            BigDecimal digits = number.getAsBigDecimal().stripTrailingZeros();
            return new JsonPrimitive(digits.setScale(Math.max(decimalsMin, digits.scale())));
        }
        return json;
    }

    /** A larger number would look like an exact integer, and -0.0 would lose its sign. */
    private static boolean isOrdinary(double number) {
        return Double.doubleToLongBits(number) == 0
                || (Math.abs(number) >= MIN && Math.abs(number) <= (double) FreeNumber.WHOLE_MAX);
    }
}
