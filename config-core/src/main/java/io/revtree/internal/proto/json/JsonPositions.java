package io.revtree.internal.proto.json;

import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Scanner for the positions of all values in a JSON text that has been parsed without a fault. Gson tells no columns. */
final class JsonPositions {

    private static final String SEPARATORS = " \t\r\n,:\uFEFF";

    private final String text;
    private int at;
    private int line = 1;
    private int column = 1;

    private JsonPositions(String text) {
        this.text = text;
    }

    static ValuePositions of(String text) {
        return new JsonPositions(text).value();
    }

    private ValuePositions value() {
        char first = nextToken();
        TextPosition position = new TextPosition(line, column);
        if (first == '{') {
            return new ValuePositions(position, members(), List.of());
        }
        if (first == '[') {
            return new ValuePositions(position, Map.of(), elements());
        }
        skipScalar();
        return new ValuePositions(position, Map.of(), List.of());
    }

    private Map<String, ValuePositions> members() {
        Map<String, ValuePositions> members = new LinkedHashMap<>();
        advance();
        while (nextToken() != '}') {
            TextPosition position = new TextPosition(line, column);
            int start = at;
            skipScalar();
            String name = text.substring(start + 1, at - 1);
            if (name.indexOf('\\') >= 0) {
                name = JsonParser.parseString(text.substring(start, at)).getAsString();
            }
            members.put(name, value().named(position));
        }
        advance();
        return members;
    }

    private List<ValuePositions> elements() {
        List<ValuePositions> elements = new ArrayList<>();
        advance();
        while (nextToken() != ']') {
            elements.add(value());
        }
        advance();
        return elements;
    }

    /** Moves to the next bracket or scalar, and returns its first character. */
    private char nextToken() {
        while (SEPARATORS.indexOf(text.charAt(at)) >= 0) {
            advance();
        }
        return text.charAt(at);
    }

    private void skipScalar() {
        if (advance() != '"') {
            while (at < text.length() && " \t\r\n,]}".indexOf(text.charAt(at)) < 0) {
                advance();
            }
            return;
        }
        for (char c = advance(); c != '"'; c = advance()) {
            if (c == '\\') {
                advance();
            }
        }
    }

    /** Passes one character, and counts as {@link TextPosition#of} does. */
    private char advance() {
        char c = text.charAt(at++);
        if (c == '\n' || (c == '\r' && !text.startsWith("\n", at))) {
            line++;
            column = 1;
        } else if (!Character.isLowSurrogate(c)) {
            column++;
        }
        return c;
    }
}
