package io.revtree.service.yaml;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import org.jspecify.annotations.Nullable;

/**
 * A fast reader for the YAML that most files have: indented mappings and lists, simple names, values on one line without escapes, and
 * comments. A plan spends most of its time parsing such files. It gives the value that {@link YamlDocument} gives, and leaves every other
 * text to that, each wrong one too.
 */
final class SimpleYaml {

    private static final int DEPTH_MAX = 50;
    private static final int NAME_MAX = 500;

    private final String text;

    /** The next character to read, and its column; -1 behind the last line. */
    private int at;

    private int column;

    /** The end of the current line, without its spaces, and the start of the next one. */
    private int end;

    private int nextLine;

    private SimpleYaml(String text) {
        this.text = text;
    }

    /** Returns the mapping that a text is; null if the text is not simple. */
    static @Nullable JsonObject read(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < ' ' || c > '~') && c != '\n' && !text.startsWith("\r\n", i) && !Character.isLetter(c)) {
                return null;
            }
        }
        SimpleYaml reader = new SimpleYaml(text);
        reader.skipLine();
        JsonObject value = reader.column == 0 ? reader.mapping(0) : null;
        return reader.column < 0 ? value : null;
    }

    /** Goes to the next line that has more than a comment. */
    private void skipLine() {
        while (nextLine < text.length()) {
            int start = nextLine;
            int lineFeed = text.indexOf('\n', start);
            end = lineFeed < 0 ? text.length() : lineFeed;
            nextLine = end + 1;
            while (end > start && text.charAt(end - 1) <= ' ') {
                end--;
            }
            at = start;
            column = 0;
            skip(0);
            if (!isAtEnd()) {
                return;
            }
        }
        column = -1;
    }

    /** Skips some characters, and the spaces behind them. */
    private void skip(int count) {
        int from = at;
        at += count;
        while (at < end && text.charAt(at) == ' ') {
            at++;
        }
        column += at - from;
    }

    private boolean isAtEnd() {
        return at == end || (text.charAt(at) == '#' && (column == 0 || text.charAt(at - 1) == ' '));
    }

    private boolean isIndicator(int index, char indicator) {
        return index < end && text.charAt(index) == indicator && (index + 1 == end || text.charAt(index + 1) == ' ');
    }

    /** Returns the length of the name that begins here; 0 if there is no simple one with a colon. */
    private int nameLength() {
        int i = at;
        while (i < end && (isWordPart(text.charAt(i)) || (i > at && "-./".indexOf(text.charAt(i)) >= 0))) {
            i++;
        }
        return i - at <= NAME_MAX && isIndicator(i, ':') ? i - at : 0;
    }

    private static boolean isWordPart(char c) {
        return c == '_' || Character.isLetterOrDigit(c);
    }

    private @Nullable JsonObject mapping(int depth) {
        JsonObject members = new JsonObject();
        int indent = column;
        while (column == indent) {
            int length = nameLength();
            if (length == 0 || depth > DEPTH_MAX) {
                return null;
            }
            String name = text.substring(at, at + length);
            skip(length + 1);
            JsonElement value = isAtEnd() ? below(indent, depth + 1) : scalar();
            if (value == null || members.asMap().put(name, value) != null) {
                return null;
            }
        }
        return column < indent ? members : null;
    }

    /** Reads the value in the lines below a name. */
    private @Nullable JsonElement below(int indent, int depth) {
        skipLine();
        if (column >= indent && isIndicator(at, '-')) {
            return list(depth);
        }
        return column > indent ? mapping(depth) : JsonNull.INSTANCE;
    }

    private @Nullable JsonArray list(int depth) {
        JsonArray elements = new JsonArray();
        int indent = column;
        while (column == indent && isIndicator(at, '-')) {
            skip(1);
            JsonElement element = isAtEnd() ? null : nameLength() > 0 ? mapping(depth + 1) : scalar();
            if (element == null) {
                return null;
            }
            elements.add(element);
        }
        return column <= indent ? elements : null;
    }

    /** Reads a value that is the rest of its line. */
    private @Nullable JsonElement scalar() {
        char first = text.charAt(at);
        JsonElement value = null;
        if (first == '"' || first == '\'') {
            value = quoted(first);
        } else if (text.startsWith("{}", at) || text.startsWith("[]", at)) {
            value = first == '{' ? new JsonObject() : new JsonArray();
            skip(2);
        } else if (isWordPart(first) || first == '/' || (first == '-' && !isIndicator(at, '-'))) {
            value = plain();
        }
        if (value == null || !isAtEnd()) {
            return null;
        }
        skipLine();
        return value;
    }

    private @Nullable JsonElement quoted(char quote) {
        for (int i = at + 1; i < end && text.charAt(i) != '\\'; i++) {
            if (text.charAt(i) == quote) {
                String value = text.substring(at + 1, i);
                skip(i + 1 - at);
                return new JsonPrimitive(value);
            }
        }
        return null;
    }

    private @Nullable JsonElement plain() {
        int last = at;
        for (int i = at; i < end && !(text.charAt(i) == '#' && text.charAt(i - 1) == ' '); i++) {
            if (isIndicator(i, ':')) {
                return null;
            }
            last = text.charAt(i) == ' ' ? last : i;
        }
        String value = text.substring(at, last + 1);
        skip(value.length());
        return value.equals("null") ? JsonNull.INSTANCE : new JsonPrimitive(new YamlScalar(value));
    }
}
