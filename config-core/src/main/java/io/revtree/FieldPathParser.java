package io.revtree;

import com.google.gson.stream.JsonReader;
import io.revtree.FieldPath.Step;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parser of one {@link FieldPath}. */
final class FieldPathParser {

    /** The limit is that for the levels of JSON. */
    private static final int STEPS_MAX = 1000;

    /** The most characters that an error shows behind the fault, where a long value may follow. */
    private static final int SHOWN_AFTER_MAX = 40;

    private static final Pattern POSITION = Pattern.compile("0|[1-9]\\d{0,8}");

    private final String text;
    private int at;

    FieldPathParser(String text) {
        this.text = text;
    }

    /** Returns the steps of a text that is a path as a whole. */
    List<Step> steps() {
        List<Step> steps = stepsBeforeValue();
        if (at < text.length()) {
            throw malformed("= stands outside of brackets");
        }
        return steps;
    }

    /** Returns the position behind the path with which the text begins. */
    int end() {
        List<Step> _ = stepsBeforeValue();
        return at;
    }

    private List<Step> stepsBeforeValue() {
        List<Step> steps = new ArrayList<>();
        while (at < text.length() && text.charAt(at) != '=') {
            if (steps.size() == STEPS_MAX) {
                throw new InvalidPathException(
                        text.substring(0, 40) + "…", "a field path has at most " + STEPS_MAX + " steps");
            }
            if (takes('[')) {
                steps.add(inBrackets());
                if (!takes(']')) {
                    throw malformed("] is missing");
                }
            } else if (steps.isEmpty() || takes('.')) {
                String name = until(".[]\\=");
                if (name.isEmpty()) {
                    throw malformed("a name is missing");
                }
                steps.add(new FieldPath.Name(name));
            } else {
                throw malformed("a dot or [ is missing");
            }
        }
        return steps;
    }

    private Step inBrackets() {
        if (text.startsWith("\"", at)) {
            return new FieldPath.Key(quoted());
        }
        String first = until("=]");
        if (first.isEmpty()) {
            throw malformed("a position or a key is missing");
        }
        if (takes('=')) {
            return new FieldPath.Match(first, text.startsWith("\"", at) ? quoted() : until("]"));
        }
        if (first.equals("+")) {
            return new FieldPath.Append();
        }
        if (first.equals("*")) {
            return new FieldPath.Each();
        }
        return POSITION.matcher(first).matches()
                ? new FieldPath.Index(Integer.parseInt(first))
                : new FieldPath.Key(first);
    }

    private String quoted() {
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        if (end >= text.length()) {
            throw malformed("the quote is not closed");
        }
        try {
            String content = new JsonReader(new StringReader(text.substring(at, end + 1))).nextString();
            at = end + 1;
            return content;
        } catch (IOException | NumberFormatException e) {
            throw malformed("the quoted text has an escape that JSON does not have");
        }
    }

    private boolean takes(char expected) {
        boolean isThere = at < text.length() && text.charAt(at) == expected;
        at += isThere ? 1 : 0;
        return isThere;
    }

    private String until(String ends) {
        int from = at;
        while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(from, at);
    }

    private InvalidPathException malformed(String problem) {
        return new InvalidPathException(
                text.length() > at + SHOWN_AFTER_MAX ? text.substring(0, at + SHOWN_AFTER_MAX) + "…" : text,
                problem + " at character " + (at + 1)
                        + "; write a field path as in routes[2].match.prefix, routes[name=web] or labels[\"a.b\"]");
    }
}
