package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.SecretException;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.RequestException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The test of a search: a node passes if it meets all conditions. The value {@code null} means unset. Used by one thread. */
public final class ValueFilter implements Predicate<Message> {

    /** A regular expression of a few characters can take 100 KB once it is compiled. */
    private static final int EXPRESSIONS_MAX = 16;

    /** The tests by the full name of a type. A type that lacks a field, or cannot have a value, has none. */
    private final Map<String, List<Predicate<Message>>> tests = new HashMap<>();

    /**
     * Creates the test for nodes of some types.
     *
     * @throws RequestException if the conditions fit none of the types, so that a mistake does not pass for "no such node"
     * @throws io.revtree.SecretException if one compares a secret in any of the types
     */
    public ValueFilter(List<String> conditions, List<Descriptor> types, Schema schema, JsonCodec json) {
        List<String> distinct = conditions.stream().distinct().toList();
        if (distinct.stream()
                        .filter(each -> each.startsWith(
                                "~", FieldCondition.withoutValue(each).length()))
                        .count()
                > EXPRESSIONS_MAX) {
            throw RequestException.malformed(
                    "a search takes at most " + EXPRESSIONS_MAX + " regular expressions; combine them");
        }
        RequestException refusal = null;
        long fieldsMost = -1;
        for (Descriptor type : types) {
            try {
                tests.put(type.getFullName(), compile(distinct, type, schema, json));
            } catch (RequestException e) {
                // The type that has most of the fields was probably meant.
                long fields = distinct.stream()
                        .filter(each -> firstField(each, type, json) != null)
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

    private static @Nullable FieldDescriptor firstField(String condition, Descriptor type, JsonCodec json) {
        return json.field(type, condition.split("[.\\[=!<>~]", 2)[0].strip());
    }

    /** Returns a sentence if the conditions of a search pass over inherited values; otherwise null. */
    public static @Nullable String noteOnInheritable(List<String> conditions, String pattern, Schema schema) {
        List<String> fields = schema.layers().isEmpty() || conditions.isEmpty()
                ? List.of()
                : inheritableFields(conditions, schema.typesOf(pattern), schema);
        return fields.isEmpty()
                ? null
                : String.join(", ", fields)
                        + " can be inherited, and only own values count here; find --effective searches inherited ones too";
    }

    /** Returns the names of the fields with which conditions or field paths begin, as far as one of some types can inherit them. */
    public static List<String> inheritableFields(List<String> conditions, List<Descriptor> types, Schema schema) {
        JsonCodec json = new JsonCodec(schema.root(), schema.anyTypes());
        return conditions.stream()
                .flatMap(each -> types.stream().flatMap(type -> Stream.ofNullable(firstField(each, type, json))))
                .filter(field -> Bridge.isInheritable(schema, field))
                .map(FieldDescriptor::getName)
                .distinct()
                .toList();
    }

    private static List<Predicate<Message>> compile(
            List<String> conditions, Descriptor type, Schema schema, JsonCodec json) {
        Set<FieldPath> single = new HashSet<>();
        return conditions.stream()
                .map(argument -> {
                    FieldCondition condition = parse(argument, type, schema, json);
                    FieldAssignment wanted = condition.operands();
                    if (condition.operator() == FieldCondition.Operator.EQUAL
                            && !wanted.path().steps().contains(new FieldPath.Each())
                            && !single.add(wanted.path())) {
                        throw RequestException.malformed(wanted.written() + " is given twice");
                    }
                    return SearchedValue.of(condition, type, schema);
                })
                .toList();
    }

    /** Splits an argument. In {@code labels.a~b=c}, the tilde belongs to the key of the map, as it does in an assignment. */
    private static FieldCondition parse(String argument, Descriptor type, Schema schema, JsonCodec json) {
        int operator = FieldCondition.withoutValue(argument).length();
        if (argument.indexOf('=', operator) > operator + 1) {
            try {
                FieldCondition ofKey = FieldCondition.equality(argument, type, json);
                Predicate<Message> _ = SearchedValue.of(ofKey, type, schema);
                return ofKey;
            } catch (RequestException | SecretException e) {
                // The equals sign belongs to the value.
            }
        }
        return FieldCondition.parse(argument, type, json);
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
