package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.FieldCondition.Operator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The test of one condition of a search, for the nodes of one type. Used by one thread. */
final class SearchedValue implements Predicate<Message> {

    private final FieldCondition condition;
    private final FieldAssignment wanted;
    private final Schema schema;

    /** The parts of the path between its steps {@code [*]}. */
    private final List<FieldPath> segments = new ArrayList<>();

    /** The comparisons by the field or the type at the end of the path, which can differ behind an Any. Each reads the value once. */
    private final Map<Object, Predicate<NestedValue>> comparisons = new HashMap<>();

    private SearchedValue(FieldCondition condition, Schema schema) {
        this.condition = condition;
        this.wanted = condition.operands();
        this.schema = schema;
        List<FieldPath.Step> steps = wanted.path().steps();
        int from = 0;
        for (int i = 0; i <= steps.size(); i++) {
            if (i == steps.size() || steps.get(i) instanceof FieldPath.Each) {
                segments.add(new FieldPath(steps.subList(from, i)));
                from = i + 1;
            }
        }
    }

    /**
     * Returns the test for nodes of a type.
     *
     * @throws RequestException if no such node can have the field, or the value there
     */
    static Predicate<Message> of(FieldCondition condition, Descriptor type, Schema schema) {
        FieldAssignment wanted = condition.operands();
        NestedValue empty = NodeValues.of(schema, DynamicMessage.getDefaultInstance(type));
        NestedValue place = SearchedPath.declared(condition, empty, schema);
        if (condition.operator() == Operator.UNEQUAL) {
            return of(new FieldCondition(Operator.EQUAL, wanted), type, schema).negate();
        }
        FieldDescriptor field = place.field();
        if (condition.operator() != Operator.EQUAL
                || wanted.path().steps().size() > 1
                || field == null
                || place.isWholeList()
                || place.messageType() != null) {
            return new SearchedValue(condition, schema);
        }
        // The most common test needs no walk.
        Object value = wanted.isNull() ? field.getDefaultValue() : Objects.requireNonNull(wanted.valueFor(place));
        boolean isSet = !wanted.isNull() && (field.hasPresence() || !isEqual(value, field.getDefaultValue()));
        return node -> node.hasField(field) == isSet && isEqual(node.getField(field), value);
    }

    @Override
    public boolean test(Message node) {
        return matches(NodeValues.of(schema, node), 0);
    }

    private boolean matches(NestedValue from, int segment) {
        boolean isLast = segment == segments.size() - 1;
        NestedValue found;
        try {
            found = from.at(segments.get(segment));
        } catch (InvalidPathException e) {
            return isLast && wantsUnset(); // a list is shorter, or an Any or free JSON has another shape
        }
        return isLast ? hasValue(found) : found.parts().stream().anyMatch(part -> matches(part, segment + 1));
    }

    private boolean wantsUnset() {
        return condition.operator() == Operator.EQUAL && wanted.isNull();
    }

    private boolean hasValue(NestedValue found) {
        if (wantsUnset()) {
            return found.value() == null;
        }
        Object kind = found.field() == null ? found.messageType() : found.field();
        return kind != null
                && comparisons.computeIfAbsent(kind, _ -> comparison(found)).test(found);
    }

    private Predicate<NestedValue> comparison(NestedValue place) {
        try {
            return condition.operator() == Operator.EQUAL ? equality(place) : ScalarComparison.of(condition, place);
        } catch (RequestException e) {
            return found -> false; // another type in an Any has a field of this name
        }
    }

    private Predicate<NestedValue> equality(NestedValue place) {
        Object value = Objects.requireNonNull(wanted.valueFor(place));
        FieldDescriptor field = place.field();
        boolean isDefault = field != null
                && !field.hasPresence()
                && !place.isEntry()
                && place.position() < 0
                && (value instanceof List<?> items ? items.isEmpty() : isEqual(value, field.getDefaultValue()));
        if (isDefault) {
            return found -> found.value() == null;
        }
        if (value instanceof Message || value instanceof List) {
            JsonElement json = place.holding(value).element();
            return found -> found.value() != null && found.element().equals(json);
        }
        return found -> found.value() != null && isEqual(found.value(), value);
    }

    /** Compares enum values by number: each unknown number gets a descriptor of its own. */
    private static boolean isEqual(Object one, Object other) {
        return (one instanceof EnumValueDescriptor known && other instanceof EnumValueDescriptor given)
                ? known.getNumber() == given.getNumber()
                : one.equals(other);
    }
}
