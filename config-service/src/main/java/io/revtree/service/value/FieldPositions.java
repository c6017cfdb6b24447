package io.revtree.service.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.ValuePositions;
import io.revtree.internal.proto.value.NestedValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Look-up of field paths in the text of one node, for a {@link SourceMap}. Not thread-safe. */
final class FieldPositions {

    private final NestedValue node;

    /** The members of each map that has a key in another spelling, such as {@code 0x10}, by their printed keys. */
    private final IdentityHashMap<ValuePositions, Map<String, ValuePositions>> respelled = new IdentityHashMap<>();

    FieldPositions(NestedValue node) {
        this.node = node;
    }

    /** Returns the values on the way down to a field. The way ends early at a name that is not a field, such as that of a oneof. */
    Deque<NestedValue> way(String field) {
        Deque<NestedValue> way = new ArrayDeque<>();
        try {
            NestedValue value = node;
            for (FieldPath.Step step : FieldPath.parse(field).steps()) {
                value = value.at(FieldPath.NODE.with(step));
                way.add(value);
            }
        } catch (InvalidPathException e) {
            // The last value on the way encloses the rest.
        }
        return way;
    }

    /** Returns the positions of the last value on a way that the text has. */
    ValuePositions follow(Deque<NestedValue> way, ValuePositions start) {
        ValuePositions found = start;
        for (NestedValue value : way) {
            ValuePositions part = part(value, found);
            if (part == null) {
                break;
            }
            found = part;
        }
        return found;
    }

    /** Returns the positions of a value among those of the value above it; null if the text does not have it. */
    @Nullable
    ValuePositions part(NestedValue value, ValuePositions above) {
        int position = value.position();
        if (position >= 0) {
            return position < above.elements().size() ? above.elements().get(position) : null;
        }
        FieldDescriptor field = value.field();
        if (field != null && !value.isEntry()) {
            return member(above, field);
        }
        ValuePositions member = above.members().get(name(value));
        if (member != null || !value.isEntry()) {
            return member;
        }
        NestedValue map = Objects.requireNonNull(value.above());
        return respelled
                .computeIfAbsent(above, written -> entries(map, written))
                .get(name(value));
    }

    /** Returns the positions of a field under either of its names; null if the object does not have it. */
    static @Nullable ValuePositions member(ValuePositions object, FieldDescriptor field) {
        ValuePositions member = object.members().get(field.getName());
        return member == null ? object.members().get(field.getJsonName()) : member;
    }

    private static String name(NestedValue member) {
        List<FieldPath.Step> steps = member.pathByPositions().steps();
        return ((FieldPath.Key) steps.get(steps.size() - 1)).key();
    }

    private static Map<String, ValuePositions> entries(NestedValue map, ValuePositions written) {
        Map<String, ValuePositions> entries = new HashMap<>();
        if (map.parts().size() == written.members().size()) {
            Iterator<ValuePositions> members = written.members().values().iterator();
            map.parts().forEach(entry -> entries.put(name(entry), members.next()));
        }
        return entries;
    }
}
