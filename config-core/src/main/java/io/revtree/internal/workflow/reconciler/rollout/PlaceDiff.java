package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.StableHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two versions of a target as {@link Change}s, by place: the path of a field without keys and positions. For one use by
 * one thread.
 *
 * <p>If {@code ports/p1} and {@code ports/p2} both get {@code mtu=9000}, there are two changes in the place {@code ports.mtu}. One of the kind
 * {@code FIELD} stands for the value, wherever it is set. One of the kind {@code ELEMENTS} stands for these two edits with their keys.
 */
public final class PlaceDiff {

    /** The limit on the values of one place that are changes of their own. Its change of the kind {@code ELEMENTS} covers all values. */
    private static final int VALUES_MAX = 32;

    /** The limit on the places of one target. Only free JSON and recursive types come near it. */
    private static final int PLACES_MAX = 500;

    private static final int PLACE_CHARS_MAX = 300;
    private static final String OTHER_PLACES = "(other fields)";
    private static final String SET = "=";

    private final Map<String, Set<String>> values = new LinkedHashMap<>();

    /** The hashes of all edits within lists, maps and children, by place. */
    private final Map<String, Long> elements = new HashMap<>();

    /** Compares two deep reads of a node. The first is null for a node that did not exist. */
    public PlaceDiff(NodeType type, @Nullable Message from, Message to) {
        compareFields(type, "", "", from == null ? to.getDefaultInstanceForType() : from, to);
    }

    /** Returns the one change of a node that cannot be compared. */
    static Change unknown(ByteString digest) {
        return Change.of(Change.Kind.FIELD, OTHER_PLACES, OTHER_PLACES, text(digest));
    }

    public List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        values.forEach((place, texts) -> {
            texts.stream()
                    .limit(VALUES_MAX)
                    .forEach(text -> changes.add(Change.of(Change.Kind.FIELD, place, place, text)));
            if (elements.containsKey(place)) {
                changes.add(Change.of(Change.Kind.ELEMENTS, place, place, "#" + elements.get(place)));
            }
        });
        return changes;
    }

    /** Returns the new values by place, as the segments of paths spell them. */
    Map<String, Set<String>> asKeys() {
        Map<String, Set<String>> keys = new HashMap<>();
        values.forEach((place, texts) -> keys.put(
                place,
                texts.stream()
                        .filter(text -> text.startsWith(SET) && text.length() <= TargetKeys.CHARS_MAX)
                        .map(text -> ConfigPath.encode(text.substring(1)))
                        .collect(Collectors.toSet())));
        return keys;
    }

    /** @param keys the keys of the elements on the way to these messages; empty outside of lists, maps and children */
    private void compareFields(@Nullable NodeType type, String place, String keys, Message from, Message to) {
        for (FieldDescriptor field : to.getDescriptorForType().getFields()) {
            Object old = field.isRepeated() || from.hasField(field) ? from.getField(field) : null;
            Object next = field.isRepeated() || to.hasField(field) ? to.getField(field) : null;
            if (Objects.equals(old, next)) {
                continue;
            }
            ChildField child = type == null ? null : type.child(field.getNumber());
            String below =
                    field.getFile().getPackage().equals("google.protobuf") ? place : join(place, field.getName());
            if (old instanceof List<?> before && next instanceof List<?> after) {
                compareLists(field, child, below, keys, before, after);
            } else {
                compare(child == null ? null : child.type(), below, keys, old, next);
            }
        }
        // A field that a migration has dropped is still on the device.
        if (!from.getUnknownFields().equals(to.getUnknownFields())) {
            add(OTHER_PLACES, keys, place + text(to.getUnknownFields().toByteString()));
        }
    }

    private void compare(
            @Nullable NodeType type, String place, String keys, @Nullable Object old, @Nullable Object next) {
        if ((next == null ? old : next) instanceof Message message) {
            Message empty = message.getDefaultInstanceForType();
            Message from = old == null ? empty : (Message) old;
            Message to = next == null ? empty : (Message) next;
            if (!from.equals(to)) {
                compareFields(type, place, keys, from, to);
                return;
            }
        }
        add(place, keys, next == null ? "unset" : SET + text(next));
    }

    private void compareLists(
            FieldDescriptor field, @Nullable ChildField child, String place, String keys, List<?> from, List<?> to) {
        Map<String, Object> before = byKey(field, child, from);
        Map<String, Object> after = byKey(field, child, to);
        Set<String> all = new LinkedHashSet<>(after.keySet());
        all.addAll(before.keySet());
        all.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        for (String key : all) {
            Object old = before.get(key);
            Object next = after.get(key);
            String within = keys + "[" + key + "]";
            if (field.getFullName().equals("google.protobuf.Struct.fields")) {
                compare(null, join(place, key), keys, old, next);
            } else if ((next == null ? old : next) instanceof Message) {
                compare(child == null ? null : child.type(), place, within, old, next);
            } else {
                if (old == null && field.isMapField()) {
                    add(place, within, "+" + key); // a new key is a change also if each host has another value
                }
                add(place, within, next == null ? "-" + key : (field.isMapField() ? "+" + key : "") + SET + text(next));
            }
        }
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            to.forEach(element -> noteElement(place, keys + text(element))); // their order
        }
    }

    /** Returns the elements by their keys. A scalar is its own key, and a message without one has its position. */
    private static Map<String, Object> byKey(FieldDescriptor field, @Nullable ChildField child, List<?> list) {
        Map<String, Object> found = new TreeMap<>();
        for (Object element : list) {
            if (!(element instanceof Message message)) {
                found.put(text(element), element);
            } else if (field.isMapField()) {
                List<FieldDescriptor> parts = message.getDescriptorForType().getFields();
                found.put(text(message.getField(parts.get(0))), message.getField(parts.get(1)));
            } else if (child == null || child.key().isPosition()) {
                found.put(Integer.toString(found.size()), message);
            } else {
                found.put(child.key().format(child.keyOf(message, child.name())), message);
            }
        }
        return found;
    }

    private void add(String place, String keys, String value) {
        String kept = bounded(place);
        values.computeIfAbsent(kept, first -> new LinkedHashSet<>()).add(value);
        if (!keys.isEmpty() || !kept.equals(place)) {
            noteElement(kept, place + keys + value);
        }
    }

    private void noteElement(String place, String edit) {
        String kept = bounded(place);
        values.computeIfAbsent(kept, first -> new LinkedHashSet<>());
        elements.put(kept, StableHash.of(elements.getOrDefault(kept, 0L), edit));
    }

    /** Returns a place, or the common one for all that exceed the limits. */
    private String bounded(String place) {
        return values.containsKey(place) || (values.size() < PLACES_MAX && place.length() <= PLACE_CHARS_MAX)
                ? place
                : OTHER_PLACES;
    }

    private static String join(String place, String name) {
        return place.isEmpty() ? name : place + "." + name;
    }

    private static String text(Object value) {
        return value instanceof ByteString bytes ? bytes.toString(StandardCharsets.ISO_8859_1) : value.toString();
    }
}
