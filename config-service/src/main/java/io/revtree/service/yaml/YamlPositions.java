package io.revtree.service.yaml;

import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Reader for the positions of all values in a YAML text that has been parsed without a fault. A value that an alias or {@code <<}
 * repeats has the position at which it is written.
 */
final class YamlPositions {

    /** A value with its text, which is empty unless the value is a scalar. */
    private record Node(ValuePositions positions, String text) {}

    private final YamlEvents events;

    /** The value of each anchor; null until the value has ended. */
    private final Map<Anchor, @Nullable Node> anchors = new HashMap<>();

    private final int linesBefore;

    private YamlPositions(YamlEvents events, int linesBefore) {
        this.events = events;
        this.linesBefore = linesBefore;
    }

    private TextPosition start(Event event) {
        TextPosition start = YamlEvents.start(event);
        return linesBefore == 0 ? start : new TextPosition(linesBefore + start.line(), start.column());
    }

    /** Returns the positions in the first document that is not empty, in a text that follows some lines of its file. */
    static ValuePositions of(YamlEvents events, int linesBefore) {
        return new YamlPositions(events, linesBefore).read(first(events)).positions;
    }

    /**
     * Returns the position of the innermost value that is a place such as {@code $.devices[3].vlan}, or contains it. The search ends at an
     * alias, since the repeated value may be right where it is written. It keeps no other position: the parsed values may fill the heap.
     */
    static TextPosition find(String place, YamlEvents events, int linesBefore) {
        Event first = first(events);
        return new YamlPositions(events, linesBefore).innermost(first, first, place, "$".length()).position;
    }

    /** A value whose path is the first so many characters of a place; 0 for a value elsewhere. */
    private record Match(TextPosition position, int length) {}

    /** Reads a value, which is its own key outside of a mapping. Tries every part that fits, since names can contain dots and brackets. */
    private Match innermost(Event key, Event value, String place, int matched) {
        boolean isBelowKey = start(key).line() < start(value).line();
        Match longest = new Match(start(isBelowKey ? key : value), matched);
        if (!(value instanceof CollectionStartEvent)) {
            return longest;
        }
        int index = 0;
        for (Event part = events.next(); !(part instanceof CollectionEndEvent); part = events.next()) {
            Match inner;
            if (value.getEventId() == Event.ID.SequenceStart) {
                inner = innermost(part, part, place, follow(place, matched, "[" + index++ + "]"));
            } else {
                int end = part instanceof ScalarEvent scalar ? follow(place, matched, "." + name(scalar)) : 0;
                inner = innermost(part, events.next(), place, YamlTag.isMergeKey(part) ? matched : end);
            }
            longest = inner.length > longest.length ? inner : longest;
        }
        return longest;
    }

    private static int follow(String place, int matched, String step) {
        int end = matched + step.length();
        boolean leadsThere =
                place.startsWith(step, matched) && (end == place.length() || ".[".indexOf(place.charAt(end)) >= 0);
        return leadsThere ? end : 0;
    }

    /** Returns the first event of the first document that is not empty. */
    static Event first(YamlEvents events) {
        Event first = events.next();
        while (!(first instanceof NodeEvent) || YamlReader.isNull(first)) {
            first = events.next();
        }
        return first;
    }

    private Node read(Event event) {
        if (event instanceof AliasEvent alias) {
            return Objects.requireNonNull(anchors.get(alias.getAlias()));
        }
        Anchor anchor = ((NodeEvent) event).getAnchor().orElse(null);
        if (anchor != null) {
            anchors.put(anchor, null);
        }
        Node node = new Node(
                new ValuePositions(
                        start(event),
                        event.getEventId() == Event.ID.MappingStart ? members() : Map.of(),
                        event.getEventId() == Event.ID.SequenceStart ? elements() : List.of()),
                event instanceof ScalarEvent scalar ? name(scalar) : "");
        if (anchor != null) {
            anchors.putIfAbsent(anchor, node); // a value within may have taken the name
        }
        return node;
    }

    private static String name(ScalarEvent scalar) {
        return scalar.getTag().isPresent() && YamlTag.value(scalar).isJsonPrimitive()
                ? YamlTag.value(scalar).getAsString()
                : scalar.getValue();
    }

    private List<ValuePositions> elements() {
        List<ValuePositions> elements = new ArrayList<>();
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            elements.add(read(event).positions);
        }
        return elements;
    }

    private Map<String, ValuePositions> members() {
        Map<String, ValuePositions> members = new LinkedHashMap<>();
        List<ValuePositions> merged = new ArrayList<>();
        for (Event key = events.next(); !(key instanceof CollectionEndEvent); key = events.next()) {
            TextPosition position = start(key);
            String name = read(key).text;
            ValuePositions value = read(events.next()).positions;
            if (YamlTag.isMergeKey(key)) {
                merged.add(value);
                merged.addAll(value.elements());
            } else {
                members.put(name, value.named(position));
            }
        }
        merged.forEach(mapping -> mapping.members().forEach(members::putIfAbsent));
        return members;
    }
}
