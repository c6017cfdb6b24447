package io.revtree.service.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.value.NestedValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * New values for some fields of a message.
 *
 * @param message the new values
 * @param mask the proto paths of the fields to change; a field in the mask that the message does not set is cleared
 */
public record MaskedValues(Message message, FieldMask mask) {

    /** Returns the update of the fields with the given paths. */
    public static MaskedValues of(Message message, List<String> paths) {
        return new MaskedValues(
                message, FieldMask.newBuilder().addAllPaths(paths).build());
    }

    /** Returns the update that gives one place in a node a value; null clears a field, and removes an entry or an element. */
    public static MaskedValues of(NestedValue place, @Nullable Object value) {
        return of(NodeValues.checked(() -> place.replacedBy(value)), maskPaths(place));
    }

    /**
     * Returns the path of the field that holds a place. A mask leads only into plain sub-messages, so a node that is itself a Struct or an
     * Any has all its fields in the mask.
     */
    public static List<String> maskPaths(NestedValue place) {
        Deque<FieldDescriptor> fields = new ArrayDeque<>();
        NestedValue part = place;
        for (NestedValue above = part.above(); above != null; part = above, above = part.above()) {
            FieldDescriptor field = part.field();
            if (field == null || !FieldValues.hasFields(field)) {
                fields.clear();
            }
            if (field != null) {
                fields.push(field);
            }
        }
        Descriptor node = Objects.requireNonNull(part.messageType());
        return JsonCodec.hasFieldsAsMembers(node)
                ? List.of(fields.stream().map(FieldDescriptor::getName).collect(Collectors.joining(".")))
                : node.getFields().stream().map(FieldDescriptor::getName).toList();
    }
}
