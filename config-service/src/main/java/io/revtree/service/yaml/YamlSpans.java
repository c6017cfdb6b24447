package io.revtree.service.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Reader for the ranges that the values of a valid YAML text occupy, as indexes of that text. */
final class YamlSpans {
    /** A value, without its anchor and tag before it, and without the comments behind it. */
    record Span(NodeEvent event, int start, int end, List<Item> items) {
        boolean isFlow() {
            return event instanceof CollectionStartEvent collection && collection.isFlow();
        }

        boolean has(ScalarStyle style) {
            return event instanceof ScalarEvent scalar && scalar.getScalarStyle() == style;
        }

        boolean isBlockScalar() {
            return has(ScalarStyle.LITERAL) || has(ScalarStyle.FOLDED);
        }
    }

    /**
     * A member of a mapping, or an element of a list.
     *
     * @param slot the index behind its colon or dash
     * @param comma the index of the comma behind it; less than 0 if there is none
     */
    record Item(int start, @Nullable Event key, int slot, Span value, int comma) {
        String name() {
            return key instanceof ScalarEvent scalar ? scalar.getValue() : "";
        }

        boolean isMerge() {
            return key != null && YamlTag.isMergeKey(key);
        }

        int end() {
            return Math.max(value.end, comma + 1);
        }
    }

    private static final Pattern BLANK = Pattern.compile("(?:\\s++|#[^\r\n]*+)*+");
    private static final Pattern PROPERTY = Pattern.compile("!<[^>]*+>|[^\\s,\\]}]*+");
    private static final Pattern QUOTED = Pattern.compile("(?s)\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern LINE = Pattern.compile("[^\r\n]*+");

    /** Deeper texts are refused, because the editor needs several stack frames for each level. */
    private static final int DEPTH_MAX = 200;

    private final String text;
    private final YamlEvents events;
    private int depth;

    /** The parser counts code points. The last position that it named, in its count and as an index of the text. */
    private int codePoints;

    private int index;

    private YamlSpans(String text) {
        this.text = text;
        this.events = new YamlEvents(YamlEscapes.resolve(text));
    }

    /** Returns the value of the first document that is not empty. */
    static Span of(String text) {
        YamlSpans spans = new YamlSpans(text);
        return spans.read((NodeEvent) YamlPositions.first(spans.events));
    }

    /** Returns the index of the next line break, or of the text's end. */
    static int lineEnd(String text, int from) {
        return skip(LINE, text, from);
    }

    private static int skip(Pattern pattern, String text, int from) {
        Matcher match = pattern.matcher(text).region(from, text.length());
        return match.lookingAt() ? match.end() : from;
    }

    private int nextToken(int from) {
        return skip(BLANK, text, from);
    }

    private int index(Optional<Mark> mark) {
        int next = mark.orElseThrow().getIndex();
        index = text.offsetByCodePoints(index, next - codePoints);
        codePoints = next;
        return index;
    }

    private Span read(NodeEvent event) {
        int start = index(event.getStartMark());
        int end = index(event.getEndMark());
        while (start < end && "&!".indexOf(text.charAt(start)) >= 0) {
            start = Math.min(end, nextToken(skip(PROPERTY, text, start)));
        }
        if (event instanceof CollectionStartEvent collection) {
            return collection(collection, start);
        }
        Span span = new Span(event, start, end, List.of());
        if (span.isBlockScalar()) {
            // The event includes the empty lines that follow, though they are part of the value only with |+.
            String lines = text.substring(start, end);
            boolean keepsEmptyLines = ((ScalarEvent) event).getValue().endsWith("\n\n");
            lines = keepsEmptyLines ? lines.replaceFirst("\r?\n\\z", "") : lines.stripTrailing();
            return new Span(event, start, lineEnd(text, start + lines.length()), List.of());
        }
        // The parser has read a shorter text if escapes were resolved for it.
        return span.has(ScalarStyle.DOUBLE_QUOTED)
                ? new Span(event, start, skip(QUOTED, text, start), List.of())
                : span;
    }

    private Span collection(CollectionStartEvent event, int start) {
        if (++depth > DEPTH_MAX) {
            throw YamlEvents.refused(event, "lists and mappings nest too deeply to be edited");
        }
        List<Item> items = new ArrayList<>();
        int end = event.isFlow() && "[{".indexOf(text.charAt(start)) >= 0 ? start + 1 : start;
        boolean hasBrackets = end > start; // the mapping in [a: 1] has none
        for (Event next = events.next(); next instanceof NodeEvent first; next = events.next()) {
            int begin = nextToken(end);
            Span key = event.getEventId() == Event.ID.MappingStart ? read(first) : null;
            int slot = key != null ? nextToken(key.end) + 1 : event.isFlow() ? begin : begin + 1;
            Span value = read(key == null ? first : (NodeEvent) events.next());
            int comma = hasBrackets && text.startsWith(",", nextToken(value.end)) ? nextToken(value.end) : -1;
            Item item = new Item(begin, key == null ? null : first, Math.min(slot, value.start), value, comma);
            items.add(item);
            end = item.end();
        }
        depth--;
        return new Span(event, start, hasBrackets ? nextToken(end) + 1 : end, items);
    }
}
