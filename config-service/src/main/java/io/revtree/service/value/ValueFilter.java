package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.json.FieldValues;
import io.revtree.json.JsonCodec;
import io.revtree.service.request.RequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The test of a search: a node passes if it would stay as it is when it got the assigned values. Used by one thread. */
public final class ValueFilter implements Predicate<Message> {

    private final List<String> assignments;
    private final JsonCodec json;
    private final FieldValues values;

    /** The tests by the full name of a type. A type that lacks a field, or cannot have a value, has none. */
    private final Map<String, Predicate<Message>> tests = new HashMap<>();

    /**
     * Creates the test for nodes of some types.
     *
     * @throws RequestException if the assignments fit none of the types, so that a mistake does not pass for "no such node"
     */
    public ValueFilter(List<String> assignments, List<Descriptor> types, JsonCodec json) {
        this.assignments = assignments.stream().distinct().toList();
        this.json = json;
        this.values = new FieldValues(json);
        RequestException refusal = null;
        int fieldsMost = -1;
        for (Descriptor type : types) {
            try {
                tests.put(type.getFullName(), compile(type));
            } catch (RequestException e) {
                // The type that has most of the fields was probably meant.
                int fields = (int) assignments.stream()
                        .filter(each -> json.field(type, names(each)[0]) != null)
                        .count();
                if (fields > fieldsMost) {
                    fieldsMost = fields;
                    refusal = e;
                }
            }
        }
        if (refusal != null && tests.isEmpty()) {
            throw refusal;
        }
    }

    @Override
    public boolean test(Message node) {
        Predicate<Message> test = tests.get(node.getDescriptorForType().getFullName());
        return test != null && test.test(node);
    }

    /** Returns the test for one type. It reads whole values once, because a search can look at very many nodes. */
    private Predicate<Message> compile(Descriptor type) {
        FieldUpdate wanted = Assignments.toFind(assignments, DynamicMessage.getDefaultInstance(type), json);
        Predicate<Message> all = node -> true;
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < assignments.size(); i++) {
            String path = wanted.mask().getPaths(i);
            if (names(assignments.get(i)).length > names(path).length) {
                parts.add(assignments.get(i));
            } else {
                all = all.and(hasValue(wanted.message(), path));
            }
        }
        return parts.isEmpty() ? all : all.and(node -> hasParts(node, parts));
    }

    private Predicate<Message> hasValue(Message wanted, String path) {
        FieldDescriptor field = wanted.getDescriptorForType().findFieldByName(path);
        if (field == null || field.isRepeated() || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            String value = values.value(wanted, path);
            return node -> values.value(node, path).equals(value);
        }
        boolean isSet = wanted.hasField(field);
        Object value = wanted.getField(field);
        return node -> node.hasField(field) == isSet && isEqual(node.getField(field), value);
    }

    /** Compares enum values by number: each unknown number gets a descriptor of its own. */
    private static boolean isEqual(Object one, Object other) {
        return (one instanceof EnumValueDescriptor known && other instanceof EnumValueDescriptor wanted)
                ? known.getNumber() == wanted.getNumber()
                : one.equals(other);
    }

    /** Returns whether a node has some entries of maps or members of free JSON, whatever other ones it has. */
    private boolean hasParts(Message node, List<String> parts) {
        try {
            FieldUpdate wanted = Assignments.toFind(parts, node, json);
            return wanted.mask().getPathsList().stream()
                    .allMatch(path -> values.value(node, path).equals(values.value(wanted.message(), path)));
        } catch (RequestException e) {
            return false; // the free JSON of this node has another shape
        }
    }

    /** Returns the names between the dots of a field's path, which may be the left side of an assignment. */
    private static String[] names(String assignment) {
        return assignment.split("=", 2)[0].split("\\.", -1);
    }
}
