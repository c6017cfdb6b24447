package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.regex.Pattern;

/** The texts whose quotes matter, since some reader of YAML takes them for numbers, bools, times or Ruby's symbols without. */
public final class Literals {
    private static final Pattern BOOL = Pattern.compile("(?i)true|false|yes|no|on|off");
    private static final String NUMBER =
            "[-+]?(\\d[\\d_]*+(:[0-5]?\\d)*+(\\.[\\d_]*+)?|\\.\\d++)([eE][-+]?\\d++)?|[-+]?(0[xob][\\da-fA-F_]++|\\.(?i:inf|nan))";
    private static final String TIME =
            "\\d{4}-\\d\\d?-\\d\\d?([Tt ]\\d\\d?:\\d\\d:\\d\\d(\\.\\d++)?( ?(Z|[-+]\\d\\d?(:?\\d\\d)?))?)?";
    private static final Pattern SYMBOL = Pattern.compile(":[A-Za-z_]\\w*+");
    private static final Pattern WITHOUT_INITIAL_LETTER = Pattern.compile(NUMBER + "|" + TIME + "|" + SYMBOL);
    private static final Pattern OF_JSON = Pattern.compile("true|false|-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");

    private Literals() {}

    /** Returns whether a text is one of these. An import asks for all its texts, so most names and addresses get no pattern. */
    public static boolean isLiteral(String text) {
        if (text.isEmpty() || text.indexOf('.') != text.lastIndexOf('.')) {
            return false;
        }
        return Character.isLetter(text.charAt(0))
                ? (text.length() <= "false".length() && BOOL.matcher(text).matches())
                : WITHOUT_INITIAL_LETTER.matcher(text).matches();
    }

    public static boolean isSymbol(String text) {
        return text.startsWith(":") && SYMBOL.matcher(text).matches();
    }

    /** Returns a literal as JSON, in which most of them can only be texts. */
    static JsonElement json(String literal) {
        return OF_JSON.matcher(literal).matches() ? JsonParser.parseString(literal) : new JsonPrimitive(literal);
    }
}
