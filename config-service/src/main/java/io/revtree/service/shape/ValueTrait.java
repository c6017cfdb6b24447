package io.revtree.service.shape;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.NonStringLiterals;
import io.revtree.internal.proto.json.UntypedScalar;
import java.math.BigInteger;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** A property of a value that matters for the type of its field. A value can have several. */
public enum ValueTrait {
    OBJECT,
    LIST,
    TEXT,
    BOOL,
    NUMBER,
    /** A scalar that only a string field accepts, such as {@code 010} or a number of thirty digits. */
    AMBIGUOUS,
    NULL,

    /** A bool of YAML 1.1, such as {@code yes}. */
    BOOL_WORD,
    /** A bool that is written as true or false. */
    BOOL_LITERAL,
    EMPTY,
    INTEGER,
    FRACTION,
    /** A whole number with a fraction, such as {@code 60.0}. */
    POINT_ZERO,
    NEGATIVE,
    BEYOND_INT32,
    BEYOND_UINT32,
    BEYOND_INT64,
    /** An integer of which a double may lose digits. */
    BEYOND_DOUBLE,
    /** A number that may be meant as a text, such as the version {@code 1.10}. */
    RESPELLED,
    /** An object with a name that is not an integer without quotes. */
    TEXT_NAMES,
    /** An object with a name that is a {@link #NON_LITERAL}. */
    NON_LITERAL_NAMES,
    /** A text that spells neither a number nor a bool. */
    NON_LITERAL,
    /** A text without quotes that some readers take for a time or a symbol. */
    BARE_LITERAL,
    /** A text that is one for every reader. */
    CERTAIN_TEXT,
    /** A text that needs its quotes, such as {@code "7"}. */
    QUOTED_LITERAL,
    /** A key that is the name of its file. Its count is that of the files which repeat it. */
    FILE_NAME,
    /** The whole of a file that is a map. */
    FILE_CONTENT,

    /** The whole of a file that is a list. */
    FILE_ITEMS,

    /** The place for the documents that follow a file's first one. It has no values, since these count as those of nodes. */
    NEXT_DOCUMENTS,
    /** An object whose members are columns of a table, and so never a map. */
    COLUMNS,
    /** A text that cannot be a secret: a public key, a path, a plain URL, or a reference to a variable or into a store. */
    PUBLIC,
    /** A {@link #PUBLIC} text that a program replaces, by a value of any type. */
    PLACEHOLDER,
    /** A {@link #PUBLIC} URL with a path at a host of the internet. For a webhook, that path is all the protection. */
    REMOTE_URL,
    /** A word that turns something on or off, such as {@code "off"} or {@code required}. */
    SWITCH,
    /** A word such as {@code write}, which is a setting for a token, but may be a password. */
    MODE,
    /** A text of lower-case words, which may be the name of a secret. */
    WORDS,
    /** A text or an {@link #AMBIGUOUS} scalar that is neither empty nor of the kinds from {@link #PUBLIC} to {@link #WORDS}. */
    OPAQUE,
    /** A long text of letters and digits, such as a UUID, that is not {@link #PUBLIC}. */
    RANDOM,
    /** A place with the name of a secret that has only {@link #PUBLIC} texts. */
    SPARED,
    /** An object whose members have been searched for secrets. */
    JUDGED,
    /** The reason for {@link #SECRET} that a null or an empty text has the name of a secret. Only evidence has it. */
    BLANK_SECRET,
    /** A value that is a likely secret, whatever its name. */
    SECRET;

    private static final Map<ValueTrait, Integer> BITS_MAX =
            Map.of(BEYOND_INT32, 31, BEYOND_UINT32, 32, BEYOND_DOUBLE, 53, BEYOND_INT64, 63);
    private static final int NUMBER_LENGTH_MAX = 100;
    private static final Pattern DIGITS = Pattern.compile("[-+]?\\d++");
    private static final Pattern ODD_FRACTION = Pattern.compile("\\.\\d+0$|^\\d+[eE]\\d|\\d{18}");

    private static final Pattern NUMBER_OR_BOOL =
            Pattern.compile("true|false|NaN|-?(Infinity|(0|[1-9]\\d*+)(\\.\\d++)?)");

    public static boolean isNonLiteral(String text) {
        return !NUMBER_OR_BOOL.matcher(text).matches();
    }

    /** Adds the traits of a scalar or of null to a set. */
    public static void collect(JsonElement written, Set<ValueTrait> traits) {
        JsonElement value;
        try {
            value = written instanceof JsonPrimitive primitive
                            && primitive.isNumber()
                            && primitive.getAsNumber() instanceof UntypedScalar scalar
                    ? scalar.typed()
                    : written;
        } catch (IllegalArgumentException e) {
            // In capitals, NO is more likely a country.
            traits.addAll(
                    written.getAsString().matches("[Yy]es|[Nn]o|[Oo]n|[Oo]ff")
                            ? Set.of(BOOL, BOOL_WORD)
                            : Set.of(AMBIGUOUS, SecretTexts.kindOf(written.getAsString())));
            return;
        }
        if (!(value instanceof JsonPrimitive typed)) {
            traits.add(NULL);
        } else if (typed.isBoolean()) {
            traits.addAll(Set.of(BOOL, BOOL_LITERAL));
        } else if (typed.isNumber()) {
            traits.addAll(ofNumber(typed.getAsString()));
            if (typed.getAsString().startsWith("-")) {
                traits.add(NEGATIVE);
            }
        } else {
            if (!traits.contains(NON_LITERAL) && isNonLiteral(typed.getAsString())) {
                traits.add(NON_LITERAL);
            }
            if (!NonStringLiterals.isLiteral(typed.getAsString())) {
                traits.add(CERTAIN_TEXT);
            } else {
                traits.addAll(
                        written.getAsJsonPrimitive().isString()
                                ? Set.of(CERTAIN_TEXT, QUOTED_LITERAL)
                                : Set.of(BARE_LITERAL));
            }
            SecretTexts.collect(typed.getAsString(), traits);
        }
    }

    private static Set<ValueTrait> ofNumber(String text) {
        if (text.length() > NUMBER_LENGTH_MAX) {
            return Set.of(AMBIGUOUS, OPAQUE);
        }
        if (DIGITS.matcher(text).matches()) {
            return ofInteger(new BigInteger(text));
        }
        double number = Double.parseDouble(text);
        if (!Double.isFinite(number) || (number == 0 && text.matches("[-+0.]*[1-9].*"))) {
            return Set.of(AMBIGUOUS, OPAQUE);
        }
        if (text.endsWith(".0") && !ODD_FRACTION.matcher(text).find()) {
            return Set.of(NUMBER, FRACTION, POINT_ZERO);
        }
        return ODD_FRACTION.matcher(text).find() ? Set.of(NUMBER, FRACTION, RESPELLED) : Set.of(NUMBER, FRACTION);
    }

    private static Set<ValueTrait> ofInteger(BigInteger number) {
        int bits = number.bitLength();
        if (bits > (number.signum() < 0 ? Long.SIZE - 1 : Long.SIZE)) {
            return Set.of(AMBIGUOUS, OPAQUE);
        }
        Set<ValueTrait> traits = EnumSet.of(NUMBER, INTEGER);
        BITS_MAX.forEach((beyond, limit) -> {
            if (bits > limit) {
                traits.add(beyond);
            }
        });
        return Collections.unmodifiableSet(traits);
    }
}
