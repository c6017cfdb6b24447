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

    /** The value of each anchor; null until the value has ended. */
    private final Map<Anchor, @Nullable Node> anchors = new HashMap<>();

    private YamlPositions(YamlEvents events) {
        this.events = events;
    }

    /** Returns the positions in the first document that is not empty. */
    static ValuePositions of(YamlEvents events) {
        Event first = events.next();
        while (!(first instanceof NodeEvent) || YamlDocument.isNull(first)) {
            first = events.next();
        }
        return new YamlPositions(events).read(first).positions;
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
