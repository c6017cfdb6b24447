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

    /** False if an alias is a value without parts, at its own position. */
    private final boolean followsAliases;

    /** The value of each anchor; null until the value has ended. */
    private final Map<Anchor, @Nullable Node> anchors = new HashMap<>();

    private YamlPositions(YamlEvents events, boolean followsAliases) {
        this.events = events;
        this.followsAliases = followsAliases;
    }

    /** Returns the positions in the first document that is not empty. */
    static ValuePositions of(YamlEvents events) {
        return new YamlPositions(events, true).document();
    }

    /**
     * Returns the position of the innermost value that is a place such as {@code $.devices[3].vlan}, or contains it. The search ends at an
     * alias, since the repeated value may be right where it is written.
     */
    static TextPosition find(String place, YamlEvents events) {
        return innermost(new YamlPositions(events, false).document(), place, "$".length()).position;
    }

    /** A value whose path is the first so many characters of a place. */
    private record Match(TextPosition position, int length) {}

    /** Tries every part that fits, since names can contain dots and brackets. */
    private static Match innermost(ValuePositions value, String place, int matched) {
        Map<String, ValuePositions> steps = new LinkedHashMap<>();
        value.elements().forEach(element -> steps.put("[" + steps.size() + "]", element));
        value.members().forEach((name, member) -> steps.put("." + name, member));
        Match longest = new Match(value.position(), matched);
        for (Map.Entry<String, ValuePositions> step : steps.entrySet()) {
            int end = matched + step.getKey().length();
            if (place.startsWith(step.getKey(), matched)
                    && (end == place.length() || ".[".indexOf(place.charAt(end)) >= 0)) {
                Match inner = innermost(step.getValue(), place, end);
                longest = inner.length > longest.length ? inner : longest;
            }
        }
        return longest;
    }

    private ValuePositions document() {
        Event first = events.next();
        while (!(first instanceof NodeEvent) || YamlDocument.isNull(first)) {
            first = events.next();
        }
        return read(first).positions;
    }

    private Node read(Event event) {
        if (event instanceof AliasEvent alias) {
            Node repeated = Objects.requireNonNull(anchors.get(alias.getAlias()));
            return followsAliases
                    ? repeated
                    : new Node(new ValuePositions(YamlEvents.start(alias), Map.of(), List.of()), repeated.text);
        }
        Anchor anchor = ((NodeEvent) event).getAnchor().orElse(null);
        if (anchor != null) {
            anchors.put(anchor, null);
        }
        Node node = new Node(
                new ValuePositions(
                        YamlEvents.start(event),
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
            TextPosition position = YamlEvents.start(key);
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
