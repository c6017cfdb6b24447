package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.UntypedScalar;
import java.math.BigInteger;
import java.util.regex.Pattern;

/**
 * A YAML scalar without quotes, or with the tag of a number or a bool. In a text field it is the text as it was written. Elsewhere it is what both YAML 1.1 and 1.2 say that it
 * is; where they differ, as for {@code 0777} and {@code yes}, it is refused.
 */
final class YamlScalar extends UntypedScalar {

    private static final long serialVersionUID = 1L;

    // The patterns never step back, so that the time to match them is proportional to the length of a scalar.
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.\\d++|\\d++(\\.\\d*+)?)([eE][-+]?\\d++)?");
    private static final Pattern HEXADECIMAL = Pattern.compile("0x[\\da-fA-F]{1,16}");
    private static final Pattern FRACTION = Pattern.compile("[.eE]");

    /** Scalars that are a bool only in YAML 1.1. */
    private static final Pattern AMBIGUOUS_BOOL = Pattern.compile("(?i:yes|no|on|off)");

    /** Scalars that are a number only in one of YAML 1.1 and 1.2, or whose value differs between the two. */
    private static final Pattern AMBIGUOUS_NUMBER = Pattern.compile("[-+]?0[\\d_]++|0o[0-7]++|[-+]?0b[01_]++"
            + "|[-+]?\\d++_[\\d_]*+(\\.[\\d_]*+)?"
            + "|[-+]?[1-9][\\d_]*+(?::[0-5]?\\d)++(\\.[\\d_]*+)?");

    private final String text;

    YamlScalar(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }

    @Override
    public boolean isNull() {
        return switch (text) {
            case "~", "Null", "NULL" -> true;
            default -> false;
        };
    }

    /** Returns whether YAML 1.1 and 1.2 disagree on the scalar. */
    boolean isAmbiguous() {
        return matches(AMBIGUOUS_BOOL) || matches(AMBIGUOUS_NUMBER);
    }

    /** Returns whether the scalar is a bool in some version of YAML. */
    boolean canBeBool() {
        return isAmbiguous() ? matches(AMBIGUOUS_BOOL) : typed() instanceof JsonPrimitive value && value.isBoolean();
    }

    /** Returns whether the scalar is a number in some version of YAML. */
    boolean canBeNumber() {
        return isAmbiguous() ? matches(AMBIGUOUS_NUMBER) : typed() instanceof JsonPrimitive value && value.isNumber();
    }

    /** Returns whether the scalar is a whole number in some version of YAML. */
    boolean canBeWhole() {
        return matches(HEXADECIMAL) || (canBeNumber() && !FRACTION.matcher(text).find());
    }

    /** Returns whether the scalar is digits without a leading zero. Most numbers are, and need no pattern. */
    boolean isNatural() {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < (i == 0 ? '1' : '0') || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private boolean matches(Pattern pattern) {
        return pattern.matcher(text).matches();
    }

    @Override
    public JsonElement typed() {
        if (isNatural()) {
            return new JsonPrimitive(this);
        }
        if (isAmbiguous()) {
            throw new IllegalArgumentException("means one thing in YAML 1.1 and another in 1.2; write true, false or a"
                    + " plain number, or put a text into quotes");
        }
        if (matches(DECIMAL)) {
            return new JsonPrimitive(this);
        }
        if (matches(HEXADECIMAL)) {
            return new JsonPrimitive(new BigInteger(text.substring(2), 16));
        }
        return switch (text) {
            case "~", "Null", "NULL" -> JsonNull.INSTANCE;
            case "true", "True", "TRUE" -> new JsonPrimitive(true);
            case "false", "False", "FALSE" -> new JsonPrimitive(false);
            case ".nan", ".NaN", ".NAN" -> new JsonPrimitive(Double.NaN);
            case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF" -> new JsonPrimitive(Double.POSITIVE_INFINITY);
            case "-.inf", "-.Inf", "-.INF" -> new JsonPrimitive(Double.NEGATIVE_INFINITY);
            default -> new JsonPrimitive(text);
        };
    }
}
