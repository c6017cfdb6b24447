package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.key.KeyKind;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The entries of a map or the members of a Struct, by their keys as JSON has them. */
final class MapEntries extends Parts {

    private final FieldDescriptor map;
    private final FieldDescriptor keyField;
    private final FieldDescriptor valueField;
    private final boolean isStruct;
    private final Function<List<Object>, Object> wrap;
    private final Map<String, Message> entries = new LinkedHashMap<>();

    /** The texts before the first dot in the keys of a Struct. After a dot, such a name could be taken for the longer key. */
    private final Set<String> ambiguous = new HashSet<>();

    /**
     * Creates the parts of a map, or of the Struct that has it.
     *
     * @param wrap returns the new whole value for changed entries
     */
    MapEntries(
            NestedValue whole,
            FieldDescriptor map,
            List<?> given,
            boolean isStruct,
            Function<List<Object>, Object> wrap) {
        super(whole);
        this.map = map;
        this.keyField = map.getMessageType().findFieldByName("key");
        this.valueField = map.getMessageType().findFieldByName("value");
        this.isStruct = isStruct;
        this.wrap = wrap;
        for (Object each : given) {
            Message entry = (Message) each;
            Object key = entry.getField(keyField);
            String name = key instanceof String text
                    ? text
                    : whole.types.codec().element(keyField, key).getAsString();
            entries.put(name, entry);
            if (isStruct && name.indexOf('.') > 0) {
                ambiguous.add(name.substring(0, name.indexOf('.')));
            }
        }
    }

    @Override
    List<NestedValue> find() {
        return entries.keySet().stream().map(this::entry).toList();
    }

    private NestedValue entry(String key) {
        Message entry = entries.get(key);
        return new NestedValue(this, key, valueField, entry == null ? null : entry.getField(valueField));
    }

    @Override
    NestedValue take(Deque<FieldPath.Step> steps) {
        if (steps.peek() instanceof FieldPath.Name) {
            String rest = restAsKey(steps);
            if (!isStruct || entries.containsKey(rest)) {
                steps.clear();
                return entry(spelled(rest));
            }
        }
        FieldPath.Step step = steps.pop();
        return entry(spelled(
                !isStruct && step instanceof FieldPath.Index index
                        ? Integer.toString(index.position())
                        : member(step, isStruct ? "one of its members" : "one of its keys")));
    }

    /** Returns the text of the steps, which is one key after a dot: {@code labels.example.org/zone}. */
    private static String restAsKey(Deque<FieldPath.Step> steps) {
        return steps.stream()
                .map(step -> step instanceof FieldPath.Name name
                        ? "." + name.name()
                        : FieldPath.NODE.with(step).toString())
                .collect(Collectors.joining())
                .substring(1);
    }

    private String spelled(String key) {
        return keyField.getJavaType() == FieldDescriptor.JavaType.STRING
                ? key
                : whole.types.codec().element(keyField, keyValue(key)).getAsString();
    }

    private Object keyValue(String key) {
        Object value = FieldValues.keyOf(map, KeyKind.unsignedSpelling(keyField, key));
        if (value == null) {
            throw whole.refusal("has keys of type " + keyField.getType().name().toLowerCase(Locale.ROOT) + ", and "
                    + key + " is not one; to reach a field of an entry, write its key in brackets");
        }
        return value;
    }

    @Override
    FieldPath.Step step(Object key) {
        String name = (String) key;
        return isStruct && !ambiguous.contains(name) ? new FieldPath.Name(name) : new FieldPath.Key(name);
    }

    @Override
    Object with(Object key, @Nullable Object part) {
        Map<String, Object> changed = new LinkedHashMap<>(entries);
        if (part == null) {
            changed.remove(key);
        } else {
            changed.put(
                    (String) key,
                    DynamicMessage.newBuilder(map.getMessageType())
                            .setField(keyField, keyValue((String) key))
                            .setField(valueField, part)
                            .buildPartial());
        }
        return wrap.apply(new ArrayList<>(changed.values()));
    }

    @Override
    String form() {
        return "map";
    }
}
