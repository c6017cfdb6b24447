package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.RequestException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The test of a search: a node passes if it has all assigned values. The value {@code null} means unset. Used by one thread. */
public final class ValueFilter implements Predicate<Message> {

    /** The tests by the full name of a type. A type that lacks a field, or cannot have a value, has none. */
    private final Map<String, List<Predicate<Message>>> tests = new HashMap<>();

    /**
     * Creates the test for nodes of some types.
     *
     * @throws RequestException if the assignments fit none of the types, so that a mistake does not pass for "no such node"
     * @throws io.revtree.SecretException if one compares a secret in any of the types
     */
    public ValueFilter(List<String> assignments, List<Descriptor> types, Schema schema, JsonCodec json) {
        List<String> distinct = assignments.stream().distinct().toList();
        RequestException refusal = null;
        long fieldsMost = -1;
        for (Descriptor type : types) {
            try {
                tests.put(type.getFullName(), compile(distinct, type, schema, json));
            } catch (RequestException e) {
                // The type that has most of the fields was probably meant.
                long fields = distinct.stream()
                        .filter(each -> json.field(type, each.split("[.\\[=]", 2)[0]) != null)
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

    private static List<Predicate<Message>> compile(
            List<String> assignments, Descriptor type, Schema schema, JsonCodec json) {
        Set<FieldPath> single = new HashSet<>();
        return assignments.stream()
                .map(argument -> {
                    FieldAssignment wanted = FieldAssignment.parse(argument, type, json);
                    if (!wanted.path().steps().contains(new FieldPath.Each()) && !single.add(wanted.path())) {
                        throw RequestException.malformed(wanted.written() + " is given twice");
                    }
                    return SearchedValue.of(wanted, type, schema);
                })
                .toList();
    }

    @Override
    public boolean test(Message node) {
        List<Predicate<Message>> all = tests.get(node.getDescriptorForType().getFullName());
        if (all == null) {
            return false;
        }
        for (Predicate<Message> each : all) {
            if (!each.test(node)) {
                return false;
            }
        }
        return true;
    }
}
