package io.revtree.protovalidate;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The number of steps that an expression can take on one value. The library cannot interrupt an evaluation, so they are counted before
 * it. The count follows loops over the real lists, maps and texts, and no branch or loop ends early. It computes only the equalities
 * that tell how much a filter keeps.
 *
 * <p>A step is one operation, or one element that the library converts. It converts a whole list or map at each mention, also the result
 * of {@code map} and {@code filter} so far in each of their rounds. Used once.
 */
final class StepCount {

    /** Stands for a result that the count does not compute. */
    private static final Object UNKNOWN = new Object();

    /** The number of characters or plain elements that a function passes in one step. */
    private static final int SCANNED_PER_STEP = 16;

    private record Variable(
            String name, Object value, @Nullable Variable outer) {}

    private final BareTypes types;
    private final long max;
    private long steps;

    /** @param max the number of steps beyond which counting stops */
    StepCount(BareTypes types, long max) {
        this.types = types;
        this.max = max;
    }

    /** Returns the steps of an expression on each of some values of protobuf; any number above the maximum if there are more. */
    long of(CelExpr expression, List<?> values) {
        for (int i = 0; i < values.size() && steps <= max; i++) {
            visit(expression, new Variable("this", asInCel(values.get(i)), null));
        }
        return steps;
    }

    /** Counts an expression, and returns a value of the size of its result. */
    private Object visit(CelExpr node, Variable scope) {
        steps++;
        return switch (node.getKind()) {
            case CONSTANT -> constant(node.constant());
            case IDENT -> mentioned(lookUp(node.ident().name(), scope));
            case SELECT ->
                mentioned(part(
                        visit(node.select().operand(), scope), node.select().field()));
            case LIST -> visitAll(node.list().elements(), scope);
            case MAP -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                node.map()
                        .entries()
                        .forEach(entry -> entries.put(visit(entry.key(), scope), visit(entry.value(), scope)));
                yield entries;
            }
            case STRUCT -> {
                Map<Object, Object> fields = new LinkedHashMap<>();
                node.struct().entries().forEach(entry -> fields.put(entry.fieldKey(), visit(entry.value(), scope)));
                yield fields;
            }
            case CALL -> Expression.isLoop(node.call()) ? loop(node.call(), scope) : call(node.call(), scope);
            default -> UNKNOWN;
        };
    }

    private Object mentioned(Object value) {
        if (value instanceof List<?> list) {
            steps += list.size();
            if (!list.isEmpty() && (list.get(0) instanceof List || list.get(0) instanceof Map)) {
                list.stream().takeWhile(any -> steps <= max).forEach(this::mentioned);
            }
        } else if (value instanceof Map<?, ?> map) {
            steps += 2L * map.size();
        }
        return value;
    }

    private List<Object> visitAll(List<CelExpr> nodes, Variable scope) {
        List<Object> values = new ArrayList<>(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            values.add(visit(nodes.get(i), scope));
        }
        return values;
    }

    private static Object constant(CelConstant constant) {
        return switch (constant.getKind()) {
            case STRING_VALUE -> constant.stringValue();
            case BOOLEAN_VALUE -> constant.booleanValue();
            case UINT64_VALUE -> constant.uint64Value().longValue();
            case INT64_VALUE -> constant.int64Value();
            default -> UNKNOWN;
        };
    }

    private static Object lookUp(String name, Variable scope) {
        for (Variable each = scope; each != null; each = each.outer) {
            if (each.name.equals(name) || (each.outer == null && name.equals(".this"))) {
                return each.value;
            }
        }
        return UNKNOWN;
    }

    private Object loop(CelCall loop, Variable scope) {
        Object range = visit(loop.target().orElseThrow(), scope);
        Collection<?> elements =
                range instanceof Map<?, ?> map ? map.keySet() : range instanceof List<?> list ? list : List.of(UNKNOWN);
        String name = loop.args().get(0).ident().name();
        boolean isMap = loop.function().equals("map");
        boolean hasCondition = loop.args().size() > (isMap ? 2 : 1);
        boolean collects = isMap || loop.function().equals("filter");
        List<Object> results = new ArrayList<>();
        for (Iterator<?> each = elements.iterator(); each.hasNext() && steps <= max; ) {
            Variable element = new Variable(name, each.next(), scope);
            Object condition = hasCondition ? visit(loop.args().get(1), element) : UNKNOWN;
            Object result = isMap ? visit(loop.args().get(loop.args().size() - 1), element) : element.value;
            steps += results.size();
            if (collects && !condition.equals(false)) {
                results.add(result);
            }
        }
        return collects ? results : UNKNOWN;
    }

    private Object call(CelCall call, Variable scope) {
        List<Object> operands = visitAll(call.args(), scope);
        call.target().ifPresent(target -> operands.add(0, visit(target, scope)));
        if (operands.isEmpty() || steps > max) {
            return UNKNOWN;
        }
        Object first = operands.get(0);
        Object second = operands.size() > 1 ? operands.get(1) : UNKNOWN;
        steps += switch (call.function()) {
            case "size", "has", "dyn", "getField", "_[_]", "_?_:_" -> 0;
            case "@in" -> second instanceof Map ? 0 : scan(second);
            case "_==_", "_!=_", "startsWith", "endsWith" -> Math.min(scan(first), scan(second));
            case "matches", "unique" -> size(first);
            default -> scan(first) + scan(second);
        };
        return switch (call.function()) {
            case "_[_]", "getField" -> part(first, second);
            case "_?_:_" -> largest(operands.subList(1, operands.size()));
            case "_==_" -> equal(first, second);
            case "_!=_" -> not(equal(first, second));
            case "!_" -> not(first);
            case "_&&_" -> and(first, second);
            case "_||_" -> not(and(not(first), not(second)));
            case "_+_" -> joined(first, second);
            case "split" -> first instanceof String text ? split(text, second) : UNKNOWN;
            case "join" -> first instanceof List<?> list ? join(list, second) : UNKNOWN;
            case "dyn", "string", "bytes", "lowerAscii", "upperAscii", "trim", "substring", "replace", "reverse" ->
                first;
            default -> UNKNOWN;
        };
    }

    private static Object equal(Object first, Object second) {
        return first instanceof Comparable && first.getClass() == second.getClass()
                ? (Object) first.equals(second)
                : UNKNOWN;
    }

    private static Object not(Object value) {
        return value instanceof Boolean known ? (Object) !known : UNKNOWN;
    }

    private static Object and(Object first, Object second) {
        return first.equals(true) || second.equals(false) ? second : first;
    }

    private static Object joined(Object first, Object second) {
        if (first instanceof List<?> left && second instanceof List<?> right) {
            return Stream.concat(left.stream(), right.stream()).toList();
        }
        if (first instanceof String left && second instanceof String right) {
            return left + right;
        }
        return size(first) + size(second) == 0 ? UNKNOWN : largest(List.of(first, second));
    }

    private List<String> split(String text, Object separator) {
        Splitter splitter =
                separator instanceof String known && !known.isEmpty() ? Splitter.on(known) : Splitter.fixedLength(1);
        List<String> parts = splitter.splitToList(text);
        steps += parts.size();
        return parts;
    }

    private String join(List<?> parts, Object separator) {
        steps += parts.size();
        return parts.stream()
                .map(part -> part instanceof String text ? text : " ")
                .collect(Collectors.joining(separator instanceof String known ? known : ""));
    }

    /** Returns a field, an entry or an element; the largest one if the key is unknown. */
    private Object part(Object whole, Object key) {
        if (whole instanceof Message message && key instanceof String name) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
            return field == null ? UNKNOWN : asInCel(message.getField(field));
        }
        if (whole instanceof Map<?, ?> map && key != UNKNOWN) {
            return Objects.requireNonNullElse(map.get(key), UNKNOWN);
        }
        if (whole instanceof List<?> list && key instanceof Long index) {
            return index >= 0 && index < list.size() ? list.get(index.intValue()) : UNKNOWN;
        }

        return largest(
                whole instanceof Map<?, ?> map ? map.values() : whole instanceof List<?> list ? list : List.of());
    }

    private static Object largest(Collection<?> values) {
        Object largest = UNKNOWN;
        for (Object value : values) {
            largest = size(value) > size(largest) ? value : largest;
        }
        return largest;
    }

    /** Returns the steps of one pass over a value. */
    private static long scan(Object value) {
        boolean hasMessages = value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Message;
        return hasMessages ? size(value) : size(value) / SCANNED_PER_STEP;
    }

    private static long size(Object value) {
        if (value instanceof Long || value instanceof Boolean || value == UNKNOWN) {
            return 0;
        } else if (value instanceof String text) {
            return text.length();
        } else if (value instanceof List<?> list) {
            return list.size();
        } else if (value instanceof Map<?, ?> map) {
            return map.size();
        }
        return value instanceof Message message ? message.getSerializedSize() : 0;
    }

    /** Converts a value of protobuf, as the library does each time that it reads a field. */
    private Object asInCel(Object value) {
        return switch (value) {
            case Integer number -> number.longValue();
            case EnumValueDescriptor constant -> (long) constant.getNumber();
            case ByteString bytes -> {
                steps += bytes.size() / SCANNED_PER_STEP;
                yield bytes.toStringUtf8();
            }
            case List<?> list -> elements(list);
            case Message message -> unwrapped(message);
            case null, default -> value;
        };
    }

    private Object elements(List<?> list) {
        if (list.isEmpty()
                || !(list.get(0) instanceof Message first
                        && first.getDescriptorForType().getOptions().getMapEntry())) {

            return list.stream().map(this::asInCel).toList();
        }
        steps += list.size();
        Map<Object, Object> entries = new LinkedHashMap<>();
        list.forEach(entry -> entries.put(part(entry, "key"), part(entry, "value")));
        return entries;
    }

    private Object unwrapped(Message message) {
        return switch (message.getDescriptorForType().getFullName()) {
            case "google.protobuf.Struct",
                    "google.protobuf.ListValue",
                    "google.protobuf.Value",
                    "google.protobuf.StringValue",
                    "google.protobuf.BytesValue" ->
                message.getAllFields().values().stream()
                        .findFirst()
                        .map(this::asInCel)
                        .orElse(UNKNOWN);
            case BareTypes.ANY -> unpacked(message);
            default -> message;
        };
    }

    private Object unpacked(Message any) {
        String url = (String) part(any, "type_url");
        Descriptor type = types.find(url.substring(url.lastIndexOf('/') + 1));
        if (type == null || type.getFullName().equals(BareTypes.ANY)) {
            return any;
        }
        steps += scan(any);
        try {
            ByteString content =
                    (ByteString) any.getField(any.getDescriptorForType().findFieldByName("value"));
            return unwrapped(DynamicMessage.newBuilder(type).mergeFrom(content).buildPartial());
        } catch (InvalidProtocolBufferException e) {
            return any; // the evaluation fails on it
        }
    }
}
