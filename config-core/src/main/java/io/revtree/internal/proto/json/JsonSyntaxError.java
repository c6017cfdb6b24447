package io.revtree.internal.proto.json;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The first place where a text breaks the rules of JSON, with the reason in words: a comma too many, a comment, a typographic quotation
 * mark. The parser only knows that something is wrong near there, so a text that it refuses is looked through once more.
 */
final class JsonSyntaxError {

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");
    private static final Pattern LITERAL = Pattern.compile("(?i)true|false|null");
    private static final Pattern NOT_FINITE = Pattern.compile("-?Infinity|NaN");
    private static final Pattern DIGITS = Pattern.compile("[-+.]?\\d.*");

    private static final int WORD_MAX = 40;

    /** Token that the grammar expects next. */
    private enum Next {
        /** A value, after a colon or a comma. */
        VALUE,
        /** A value or the end of the array that has just begun. */
        FIRST_VALUE,
        /** A name, after a comma. */
        NAME,
        /** A name or the end of the object that has just begun. */
        FIRST_NAME,
        COLON,
        /** A comma or the end of the object or array. */
        COMMA,
        END
    }

    private final String text;
    private final boolean isStrict;

    /** True if the reason may have parts of the text. */
    private final boolean quotes;

    /** The positions of all brackets that are open. */
    private final Deque<Integer> open = new ArrayDeque<>();

    private Next next = Next.VALUE;
    private int at;
    private int lastComma;

    /** Position of a typographic quotation mark within the last string; it may have been meant as the end. */
    private int quoteWithin = -1;

    private JsonSyntaxError(String text, boolean isStrict, boolean quotes) {
        this.quotes = quotes;
        this.text = text;
        this.isStrict = isStrict;
    }

    /**
     * Returns the exception for a text that the parser refused.
     *
     * @param isStrict whether the parser was strict
     * @param textName the name of the text in the error; may be empty
     */
    static InvalidJsonException in(String text, boolean isStrict, String textName, Throwable refusal) {
        JsonSyntaxError error = new JsonSyntaxError(text, isStrict, true);
        String problem = error.problem();
        String unquoted = new JsonSyntaxError(text, isStrict, false).problem();
        TextPosition found = TextPosition.of(text, error.at);
        return new InvalidJsonException(
                new TextPosition(textName, found.line(), found.column()), problem, unquoted, refusal);
    }

    private String problem() {
        String reason = find();
        return reason == null ? "not JSON" : at >= text.length() ? reason : "not JSON: " + reason;
    }

    /** Finds the error, and moves {@link #at} to it. */
    private @Nullable String find() {
        while (true) {
            while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
                at++;
            }
            if (at == text.length()) {
                return next == Next.END ? null : endedEarly();
            }
            String problem = token(text.charAt(at));
            if (problem != null) {
                return problem;
            }
        }
    }

    private String endedEarly() {
        Integer bracket = open.peek();
        return "the JSON ends too early"
                + (bracket == null
                        ? ""
                        : "; the " + text.charAt(bracket) + " of " + TextPosition.of(text, bracket) + " is not closed");
    }

    private @Nullable String token(char c) {
        return switch (c) {
            case '{', '[' -> opening(c);
            case '}', ']' -> closing(c);
            case ',' -> comma();
            case ':' -> colon();
            case '"' -> string();
            case '/', '#' -> "JSON has no comments; remove it, or use YAML";
            case '\'' -> "texts and names are written in \", not in '";
            default -> {
                int end = at;
                while (end < text.length() && isInWord(text.charAt(end))) {
                    end++;
                }
                if (end > at) {
                    yield word(text.substring(at, end));
                }
                yield quotes
                        ? ForeignCharacter.problem(text.codePointAt(at))
                        : ForeignCharacter.unquoted(text.codePointAt(at));
            }
        };
    }

    private static boolean isInWord(char c) {
        return Character.isLetterOrDigit(c) || "+-._$".indexOf(c) >= 0;
    }

    private @Nullable String opening(char bracket) {
        String problem = beforeValue();
        if (problem == null) {
            open.push(at++);
            next = bracket == '{' ? Next.FIRST_NAME : Next.FIRST_VALUE;
        }
        return problem;
    }

    private @Nullable String closing(char bracket) {
        Integer opening = open.peek();
        if (opening == null) {
            return "this " + bracket + " has no opening bracket";
        }
        char expected = text.charAt(opening) == '{' ? '}' : ']';
        if (bracket != expected) {
            return "the " + text.charAt(opening) + " of " + TextPosition.of(text, opening) + " must be closed by "
                    + expected;
        }
        if (next == Next.COLON || (next == Next.VALUE && bracket == '}')) {
            return "a value is missing here";
        }
        if (next == Next.NAME || next == Next.VALUE) {
            at = lastComma;
            return "there is a comma before " + bracket + "; remove it";
        }
        open.pop();
        at++;
        next = open.isEmpty() ? Next.END : Next.COMMA;
        return null;
    }

    private @Nullable String comma() {
        if (next != Next.COMMA) {
            return next == Next.COLON ? "a colon is missing here" : "there is a comma too many; remove it";
        }
        next = isInObject() ? Next.NAME : Next.VALUE;
        lastComma = at++;
        return null;
    }

    private boolean isInObject() {
        Integer opening = open.peek();
        return opening != null && text.charAt(opening) == '{';
    }

    private @Nullable String colon() {
        if (next != Next.COLON) {
            return "there is a colon too many";
        }
        at++;
        next = Next.VALUE;
        return null;
    }

    private @Nullable String string() {
        boolean isName = next == Next.NAME || next == Next.FIRST_NAME;
        String problem = isName ? null : beforeValue();
        if (problem != null) {
            return problem;
        }
        int start = at++;
        quoteWithin = -1;
        for (; at < text.length() && text.charAt(at) != '"'; at++) {
            char c = text.charAt(at);
            if (c == '\\' && !isEscape()) {
                return "\\ begins an escape; write \\\\ for the character itself";
            }
            if (c < ' ' && isStrict) {
                return "a text has a line break or another control character; write it as \\u%04x, or close the text by \""
                        .formatted((int) c);
            }
            if (c == '\\') {
                at++;
            } else if (quoteWithin < 0 && ForeignCharacter.isTypographicQuote(c)) {
                quoteWithin = at;
            }
        }
        if (at >= text.length()) {
            at = quoteWithin < 0 ? start : quoteWithin;
            return quoteWithin < 0 ? "this text has no end; close it by \"" : ForeignCharacter.problem(text.charAt(at));
        }
        at++;
        next = isName ? Next.COLON : afterValue();
        return null;
    }

    private boolean isEscape() {
        char escaped = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
        return escaped == 'u'
                ? text.substring(at + 2, Math.min(text.length(), at + 6)).matches("[0-9a-fA-F]{4}")
                : "\"\\/bfnrt".indexOf(escaped) >= 0;
    }

    private @Nullable String word(String word) {
        String shown = !quotes ? "…" : word.length() <= WORD_MAX ? word : word.substring(0, WORD_MAX) + "…";
        if (next == Next.NAME || next == Next.FIRST_NAME) {
            return "names are written in quotes: \"" + shown + "\"";
        }
        String problem = beforeValue();
        if (problem != null) {
            return problem;
        }
        String lowerCase = word.toLowerCase(Locale.ROOT);
        if (isStrict && LITERAL.matcher(word).matches() && !word.equals(lowerCase)) {
            return word + " is written " + lowerCase;
        }
        if (LITERAL.matcher(word).matches() || NUMBER.matcher(word).matches()) {
            at += word.length();
            next = afterValue();
            return null;
        }
        return switch (lowerCase) {
            case "none", "nil", "undefined" -> word + " is written null";
            default -> {
                boolean isNumber = DIGITS.matcher(word).matches()
                        && !NOT_FINITE.matcher(word).matches();
                yield (isNumber && quotes ? shown + " is not a JSON number; a text" : "a text")
                        + " is written in quotes: \"" + shown + "\"";
            }
        };
    }

    /** Returns why no value can stand here; null if one can. */
    private @Nullable String beforeValue() {
        boolean isMisquoted = quoteWithin >= 0 && (next == Next.COLON || next == Next.COMMA);
        if (isMisquoted) {
            at = quoteWithin;
            return ForeignCharacter.problem(text.charAt(at));
        }
        return switch (next) {
            case VALUE, FIRST_VALUE -> null;
            case NAME, FIRST_NAME -> "a name in quotes belongs here";
            case COLON -> "a colon is missing before this value";
            case COMMA -> "a comma is missing before this " + (isInObject() ? "member" : "value");
            case END -> "there is a second value after the first";
        };
    }

    private Next afterValue() {
        return open.isEmpty() ? Next.END : Next.COMMA;
    }
}
