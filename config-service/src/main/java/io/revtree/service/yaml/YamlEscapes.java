package io.revtree.service.yaml;

import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * The escapes of YAML that the parser lacks: {@code \L}, {@code \P}, and a backslash before a tab. They are escapes only between double
 * quotes, so a first pass of the parser, with escapes that it knows in their place, finds the scalars that have them.
 */
final class YamlEscapes {

    private static final Pattern SEPARATOR = Pattern.compile("\\\\[LP]");
    private static final String TAB = "\\\t";

    private final String text;
    private final StringBuilder resolved = new StringBuilder();

    /** The parser counts code points. The last position that it named, in its count and as an index of the text. */
    private int codePoints;

    private int index;

    private YamlEscapes(String text) {
        this.text = text;
    }

    /** Returns a text with the same value and without these escapes. All values begin at the same positions. */
    static String resolve(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        String masked = SEPARATOR.matcher(text).replaceAll("\\\\N").replace(TAB, "\\ ");
        return masked.equals(text) ? text : new YamlEscapes(text).resolve(new YamlEvents(masked));
    }

    private String resolve(YamlEvents events) {
        for (Event event = events.next(); event.getEventId() != Event.ID.StreamEnd; event = events.next()) {
            if (event instanceof ScalarEvent scalar && scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED) {
                int end = index(event.getEndMark());
                int start = openingQuote(end - 1);
                resolved.append(text, resolved.length(), start);
                appendResolved(start, end);
            }
        }
        return resolved.append(text, resolved.length(), text.length()).toString();
    }

    private int index(Optional<Mark> mark) {
        int next = mark.orElseThrow().getIndex();
        index = text.offsetByCodePoints(index, next - codePoints);
        codePoints = next;
        return index;
    }

    /** Searches backwards, because an event begins with its tag, its anchor, and the comments behind them. */
    private int openingQuote(int closingQuote) {
        int quote = text.lastIndexOf('"', closingQuote - 1);
        while (quote > 0 && text.charAt(quote - 1) == '\\') {
            quote = text.lastIndexOf('"', quote - 1);
        }
        return quote;
    }

    /** Appends a scalar, and spaces behind it to keep its length. */
    private void appendResolved(int start, int end) {
        int at = start;
        while (at < end) {
            char c = text.charAt(at++);
            if (c != '\\') {
                resolved.append(c);
                continue;
            }
            char escaped = text.charAt(at++);
            switch (escaped) {
                case 'L' -> resolved.append('\u2028');
                case 'P' -> resolved.append('\u2029');
                case '\t' -> resolved.append("\\t");
                default -> resolved.append(c).append(escaped);
            }
        }
        resolved.append(" ".repeat(end - resolved.length()));
    }
}
