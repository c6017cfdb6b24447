package io.revtree.internal.check.rules;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Violation;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broken rule. Its value is only printed on request, since most violations of a large import are just counted.
 *
 * @param judged the places whose values the rule has read
 * @param other the node elsewhere that the message tells of; null for none
 */
record Finding(
        LazyPath place,
        Node node,
        FieldPath field,
        String rule,
        String message,
        List<FieldPath> judged,
        @Nullable LazyPath other) {

    private static final int VALUE_CHARS_MAX = 200;

    Violation violation(ValueTypes types) {
        NestedValue found = find(types, field);
        return new Violation(
                place.toString(),
                (found == null ? field : found.path()).toString(),
                rule,
                message,
                cut(value(types)),
                related());
    }

    /** Returns the other node, and the child fields whose children the rule has counted. */
    private List<String> related() {
        Stream<String> counted = judged.stream()
                .map(this::childField)
                .filter(Objects::nonNull)
                .map(child ->
                        ConfigPath.parse(place.toString()).field(child.name()).toString());
        return Stream.concat(Stream.ofNullable(other).map(LazyPath::toString), counted)
                .toList();
    }

    private @Nullable ChildField childField(FieldPath path) {
        return path.steps().size() == 1 && path.steps().get(0) instanceof FieldPath.Name name
                ? node.type().child(name.name())
                : null;
    }

    /** Returns the whole JSON of the judged values, in a text that is equal if they are. */
    String valueWithoutPlaces(ValueTypes types) {
        return judged.stream().map(path -> json(types, path)).toList().toString();
    }

    /** Returns the JSON of the judged values: the field's own one, or an object of several; null for none. */
    private @Nullable String value(ValueTypes types) {
        if (judged.equals(List.of(field))) {
            JsonElement own = json(types, field);
            return own == null ? null : own.toString();
        }
        JsonObject several = new JsonObject();
        for (FieldPath path : judged) {
            JsonElement json = json(types, path);
            if (json != null) {
                several.add(path.toString(), json);
            }
        }
        return several.isEmpty() ? null : several.toString();
    }

    private @Nullable JsonElement json(ValueTypes types, FieldPath path) {
        ChildField children = childField(path);
        if (children != null) {
            long count = ValueRules.count(node, children);
            return children.isContainer() || count > 0 ? new JsonPrimitive(count) : null;
        }
        NestedValue found = find(types, path);
        return found == null || found.orDefault().value() == null
                ? null
                : found.orDefault().element();
    }

    /** Returns the value at a path; null if it names a oneof, or leads into an Any that cannot be unpacked. */
    private @Nullable NestedValue find(ValueTypes types, FieldPath path) {
        try {
            return NestedValue.of(types, node.message()).at(path);
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private static @Nullable String cut(@Nullable String json) {
        if (json == null || json.length() <= VALUE_CHARS_MAX) {
            return json;
        }
        boolean splitsPair = Character.isHighSurrogate(json.charAt(VALUE_CHARS_MAX - 1));
        return json.substring(0, splitsPair ? VALUE_CHARS_MAX - 1 : VALUE_CHARS_MAX) + "…";
    }
}
