package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import org.jspecify.annotations.Nullable;

/**
 * Writer for JSON text, on one line or laid out for people as protobuf does it. Escapes only what JSON requires, so that URLs stay
 * readable. Not thread-safe.
 */
final class TextOutput implements JsonSink {

    private static final String HEX = "0123456789abcdef";

    private final StringBuilder text = new StringBuilder();
    private final boolean pretty;
    private final @Nullable TextParts parts;
    private int depth;

    /** True while the innermost object or array is empty. */
    private boolean first = true;

    /** True between a name and its value. */
    private boolean named;

    TextOutput(boolean pretty) {
        this(pretty, null);
    }

    /** @param parts takes the text while it grows, so that {@link #toString} has only its end; null to keep all */
    TextOutput(boolean pretty, @Nullable TextParts parts) {
        this.pretty = pretty;
        this.parts = parts;
    }

    @Override
    public String toString() {
        return text.toString();
    }

    @Override
    public void beginObject() {
        begin('{');
        depth++;
    }

    @Override
    public void endObject() {
        depth--;
        newLine();
        end('}');
    }

    @Override
    public void beginArray() {
        begin('[');
    }

    @Override
    public void endArray() {
        end(']');
    }

    private void begin(char bracket) {
        beginValue();
        text.append(bracket);
        first = true;
    }

    private void end(char bracket) {
        text.append(bracket);
        first = false;
    }

    private void beginValue() {
        if (parts != null) {
            parts.takeIfLong(text);
        }
        if (!named && !first) {
            text.append(pretty ? ", " : ",");
        }
        named = false;
        first = false;
    }

    private void newLine() {
        if (pretty) {
            text.append('\n').append("  ".repeat(depth));
        }
    }

    @Override
    public void name(String name) {
        if (!first) {
            text.append(',');
        }
        newLine();
        quote(name);
        text.append(pretty ? ": " : ":");
        named = true;
    }

    @Override
    public void scalar(JsonElement value) {
        beginValue();
        if (!(value instanceof JsonPrimitive primitive)) {
            text.append("null");
        } else if (primitive.isString()) {
            quote(primitive.getAsString());
        } else {
            text.append(primitive.getAsString());
        }
    }

    private void quote(String string) {
        // Most texts need no escape, and are copied in one piece.
        int plain = 0;
        while (plain < string.length() && isPlain(string.charAt(plain))) {
            plain++;
        }
        text.append('"').append(string.substring(0, plain));
        for (int i = plain; i < string.length(); i++) {
            char c = string.charAt(i);
            switch (c) {
                case '"', '\\' -> text.append('\\').append(c);
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\b' -> text.append("\\b");
                case '\f' -> text.append("\\f");
                default -> {
                    if (needsCode(string, i)) {
                        text.append("\\u");
                        for (int shift = 12; shift >= 0; shift -= 4) {
                            text.append(HEX.charAt(c >> shift & 0xF));
                        }
                    } else {
                        text.append(c);
                    }
                }
            }
        }
        text.append('"');
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c < '\u2028' && c != '"' && c != '\\';
    }

    /** Returns whether a character needs an escape: a control character, a line end of JavaScript, or an unpaired surrogate. */
    private static boolean needsCode(String string, int at) {
        char c = string.charAt(at);
        if (c < ' ' || c == '\u2028' || c == '\u2029') {
            return true;
        }
        return Character.isHighSurrogate(c)
                ? at + 1 == string.length() || !Character.isLowSurrogate(string.charAt(at + 1))
                : Character.isLowSurrogate(c) && (at == 0 || !Character.isHighSurrogate(string.charAt(at - 1)));
    }
}
