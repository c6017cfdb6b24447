package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.JsonSink;
import io.revtree.internal.proto.json.TextParts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writer for one JSON value as YAML. A text has quotes unless every reader takes it for a text without them, whether it follows YAML 1.1
 * or 1.2. Not thread-safe.
 *
 * <p>The writer of snakeyaml-engine leaves U+2028 unescaped, which YAML 1.1 reads as the end of a line.
 */
public final class YamlWriter implements JsonSink {

    /** Words that some YAML parsers do not read as strings. */
    private static final Set<String> RESERVED =
            Set.of("true", "false", "yes", "no", "on", "off", "y", "n", "null", "nan", "inf", "infinity");

    /** A longer name is written behind a question mark, as YAML demands for more than 1024 characters. */
    private static final int NAME_MAX = 1000;

    private final StringBuilder text = new StringBuilder();
    private final Deque<Level> levels = new ArrayDeque<>();

    /** True where the next line begins on the one that is there, after a dash or at the start. */
    private boolean inline = true;

    private final @Nullable TextParts parts;

    /** Creates a writer that keeps its text. */
    public YamlWriter() {
        this(null);
    }

    /** Creates a writer that passes its text on while it grows, and keeps only the end. */
    public YamlWriter(@Nullable TextParts parts) {
        this.parts = parts;
    }

    /** An object or a list that has begun. */
    private static final class Level {
        final int indent;
        final boolean isList;
        boolean empty = true;

        Level(int indent, boolean isList) {
            this.indent = indent;
            this.isList = isList;
        }
    }

    /** Returns what was written, without an end of the last line. */
    @Override
    public String toString() {
        return text.toString();
    }

    /** Returns the number of characters that were written. */
    public int length() {
        return text.length();
    }

    @Override
    public void beginObject() {
        begin(false);
    }

    @Override
    public void endObject() {
        end("{}");
    }

    @Override
    public void beginArray() {
        begin(true);
    }

    @Override
    public void endArray() {
        end("[]");
    }

    private void begin(boolean isList) {
        beginElement();
        Level above = levels.peek();
        int indent = above == null ? 0 : above.indent + (isList && !above.isList ? 0 : 2);
        levels.push(new Level(indent, isList));
    }

    private void end(String empty) {
        if (levels.pop().empty) {
            separate();
            text.append(empty);
        }
    }

    /** Writes the dash of an element, if the value that follows is one. */
    private void beginElement() {
        Level level = levels.peek();
        if (level != null && level.isList) {
            beginLine(level);
            text.append("- ");
            inline = true;
        }
    }

    private void beginLine(Level level) {
        if (parts != null) {
            parts.takeIfLong(text);
        }
        level.empty = false;
        if (!inline) {
            text.append('\n').append(" ".repeat(level.indent));
        }
        inline = false;
    }

    /** Writes the space between a colon and its value. */
    private void separate() {
        if (!inline) {
            text.append(' ');
        }
        inline = false;
    }

    @Override
    public boolean hasDocuments() {
        return levels.isEmpty();
    }

    @Override
    public void nextDocument() {
        text.append("\n---\n");
        inline = true;
    }

    @Override
    public void name(String name) {
        writeName(isPlain(name) ? name : quoted(name));
    }

    @Override
    public void unquotedName(String literal) {
        writeName(literal);
    }

    @Override
    public void unquoted(String literal) {
        scalar(new JsonPrimitive(new YamlScalar(literal)));
    }

    private void writeName(String written) {
        Level level = levels.element();
        beginLine(level);
        if (written.length() > NAME_MAX) {
            text.append("? ").append(written).append('\n').append(" ".repeat(level.indent));
        } else {
            text.append(written);
        }
        text.append(':');
    }

    @Override
    public void scalar(JsonElement value) {
        beginElement();
        separate();
        if (!(value instanceof JsonPrimitive primitive)) {
            text.append("null");
        } else if (primitive.isNumber() && primitive.getAsNumber() instanceof YamlScalar plain) {
            text.append(plain.toString().contains("\n") ? quoted(plain.toString()) : plain.toString());
        } else if (!primitive.isString()) {
            // Without a sign, 1.0E9 is a text for YAML 1.1.
            text.append(primitive.getAsString().replaceFirst("E(?=\\d)", "E+"));
        } else {
            string(primitive.getAsString());
        }
    }

    private void string(String string) {
        if (isPlain(string)) {
            text.append(string);
        } else if (isBlock(string)) {
            Level level = levels.peek();
            String indent = "\n" + " ".repeat(level == null ? 2 : level.indent + 2);
            boolean endsLine = string.endsWith("\n");
            text.append(endsLine ? "|" : "|-");
            string.lines().forEach(line -> text.append(line.isEmpty() ? "\n" : indent + line));
        } else {
            text.append(quoted(string));
        }
    }

    private static boolean isPlain(String string) {
        if (string.isEmpty() || RESERVED.contains(string.toLowerCase(Locale.ROOT))) {
            return false;
        }
        char first = string.charAt(0);
        if (!Character.isLetter(first) && first != '/' && first != '_') {
            return false;
        }
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            char after = i + 1 < string.length() ? string.charAt(i + 1) : ' ';
            boolean isSyntax = (c == ' ' && (after == ' ' || after == '#')) || (c == ':' && after == ' ');
            if (isSyntax || (c != ' ' && !isVisible(c))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isVisible(char c) {
        return c > ' ' && !Character.isSpaceChar(c) && !needsEscape(c);
    }

    /** Returns whether YAML allows a character only as an escape, or takes it for the end of a line, though JSON does not. */
    private static boolean needsEscape(char c) {
        return (c >= 0x7f && c <= 0x9f) || c == '\u2028' || c == '\u2029' || c == '\ufeff' || c >= '\ufffe';
    }

    /** Returns whether a text can stand on lines of its own, and keeps its value if an editor strips spaces at their ends. */
    private static boolean isBlock(String string) {
        int lineEnd = string.indexOf('\n');
        return lineEnd > 0
                && !Character.isWhitespace(string.charAt(0))
                && !string.endsWith("\n\n")
                && !string.contains(" \n")
                && !string.contains("\t")
                && !string.endsWith(" ")
                && string.chars().allMatch(c -> c == '\n' || c == ' ' || isVisible((char) c));
    }

    static String quoted(String string) {
        String json = new JsonPrimitive(string).toString();
        StringBuilder yaml = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (needsEscape(c)) {
                yaml.append("\\u%04x".formatted((int) c));
            } else {
                yaml.append(c);
            }
        }
        return yaml.toString();
    }
}
