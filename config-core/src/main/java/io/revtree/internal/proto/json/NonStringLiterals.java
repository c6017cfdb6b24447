package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts that some YAML parser does not read as strings unless they have quotes: {@code no} is a bool, {@code 010} and {@code 1:30} are
 * numbers, {@code 2026-01-31} is a date, and {@code :name} is a symbol of Ruby. The option {@code (revtree.unquoted)} of a field says
 * that files have these without quotes, so that an export does not change what other programs read.
 */
public final class NonStringLiterals {
    private static final Pattern BOOL = Pattern.compile("(?i)true|false|yes|no|on|off");
    private static final String NUMBER =
            "[-+]?(\\d[\\d_]*+(:[0-5]?\\d)*+(\\.[\\d_]*+)?|\\.\\d++)([eE][-+]?\\d++)?|[-+]?(0[xob][\\da-fA-F_]++|\\.(?i:inf|nan))";
    private static final String TIME =
            "\\d{4}-\\d\\d?-\\d\\d?([Tt ]\\d\\d?:\\d\\d:\\d\\d(\\.\\d++)?( ?(Z|[-+]\\d\\d?(:?\\d\\d)?))?)?";
    private static final Pattern TIME_PARTS = Pattern.compile(
            "(\\d{4})-(\\d+)-(\\d+)(?:.(\\d+):(\\d+):(\\d+)[.\\d]*+ ?(?:Z|[-+](\\d\\d?):?(\\d\\d)?)?)?");
    private static final Pattern NUMBER_WITHOUT_DIGITS = Pattern.compile("[-+]?0[xob]_++");
    private static final Pattern SYMBOL = Pattern.compile(":[A-Za-z_]\\w*+");
    private static final Pattern NUMBER_TIME_OR_SYMBOL = Pattern.compile(NUMBER + "|" + TIME + "|" + SYMBOL);
    private static final Pattern JSON_BOOL_OR_NUMBER =
            Pattern.compile("true|false|-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");

    private NonStringLiterals() {}

    /** Returns whether a text without quotes may be read as a bool, a number, a time or a symbol. */
    public static boolean isLiteral(String text) {
        // An import asks this for every text. Two dots or a long word rule out most addresses and names cheaply.
        if (text.isEmpty() || text.indexOf('.') != text.lastIndexOf('.')) {
            return false;
        }
        return Character.isLetter(text.charAt(0))
                ? (text.length() <= "false".length() && BOOL.matcher(text).matches())
                : NUMBER_TIME_OR_SYMBOL.matcher(text).matches();
    }

    /** Returns whether a text is a literal that has a value. For {@code 2031-02-30} or {@code 0x_}, PyYAML rejects the whole file. */
    static boolean isValidLiteral(String text) {
        if (!isLiteral(text) || NUMBER_WITHOUT_DIGITS.matcher(text).matches()) {
            return false;
        }
        Matcher time = TIME_PARTS.matcher(text);
        if (!time.matches()) {
            return true;
        }
        IntUnaryOperator part = group -> time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
        try {
            LocalDate date = LocalDate.of(part.applyAsInt(1), part.applyAsInt(2), part.applyAsInt(3));
            LocalTime unusedTime = LocalTime.of(part.applyAsInt(4), part.applyAsInt(5), part.applyAsInt(6));
            LocalTime unusedOffset = LocalTime.of(part.applyAsInt(7), part.applyAsInt(8));
            return date.getYear() > 0;
        } catch (DateTimeException e) {
            return false;
        }
    }

    public static boolean isSymbol(String text) {
        return text.startsWith(":") && SYMBOL.matcher(text).matches();
    }

    /** Returns a literal as a bool or a number if JSON spells it so, as {@code true} or {@code 1.5}, and otherwise as a string. */
    public static JsonElement json(String literal) {
        return JSON_BOOL_OR_NUMBER.matcher(literal).matches()
                ? JsonParser.parseString(literal)
                : new JsonPrimitive(literal);
    }
}
