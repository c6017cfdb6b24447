package io.revtree.reconciler.internal.engine;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** A family of escapes by which programs print a text. Each character of the strings here stands for one byte. */
enum Escaping {
    /** JSON, protobuf, YAML, shells and most programming languages. */
    BACKSLASH("\\\\(?:u[dD][89abAB]HH\\\\uH{4}|uH{4}|UH{8}|u\\{H{1,6}}|xHH|[0-3]?[0-7]{1,2}|[ -~])"),
    URL("%HH"),
    XML("&(?:lt|gt|amp|quot|apos|#\\d{1,7}|#[xX]H{1,6});"),
    /** A quote within quotes, in shells, YAML, SQL and CSV. */
    QUOTE("'\\\\''|'\"'\"'|''|\"\""),
    LINE_WRAP("\\r?\\n[ \\t]*");

    final Pattern pattern;

    /** Takes a regular expression in which H is a hex digit. */
    Escaping(String expression) {
        pattern = Pattern.compile(expression.replace("H", "\\p{XDigit}"));
    }

    /** Returns the bytes for a match of the pattern, which are fewer than those of the match. */
    String decode(String escape) {
        return switch (this) {
            case BACKSLASH -> afterBackslash(escape.substring(1));
            case URL -> Character.toString(hex(escape.substring(1)));
            case XML -> entity(escape.substring(1, escape.length() - 1));
            case QUOTE -> escape.substring(0, 1);
            case LINE_WRAP -> "";
        };
    }

    private static String afterBackslash(String code) {
        char first = code.charAt(0);
        if (first >= '0' && first <= '7') {
            return Character.toString(Integer.parseInt(code, 8));
        }
        if (code.length() == 1) {
            int control = "abefnrtv".indexOf(first);
            return control < 0 ? code : "\007\b\033\f\n\r\t\013".substring(control, control + 1);
        }
        if (code.contains("\\")) {
            return utf8(Character.toCodePoint((char) hex(code.substring(1, 5)), (char) hex(code.substring(7))));
        }
        int number = hex(code.substring(1).replace("{", "").replace("}", ""));
        return first == 'x' ? Character.toString(number) : utf8(number);
    }

    private static String entity(String name) {
        return switch (name) {
            case "lt" -> "<";
            case "gt" -> ">";
            case "amp" -> "&";
            case "quot" -> "\"";
            case "apos" -> "'";
            default ->
                utf8(Character.isDigit(name.charAt(1)) ? Integer.parseInt(name.substring(1)) : hex(name.substring(2)));
        };
    }

    private static int hex(String digits) {
        return HexFormat.fromHexDigits(digits);
    }

    static String utf8(int codePoint) {
        return Character.isValidCodePoint(codePoint)
                ? new String(
                        Character.toString(codePoint).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)
                : "?";
    }
}
