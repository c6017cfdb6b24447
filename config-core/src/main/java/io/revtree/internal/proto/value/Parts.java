package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a value that JSON writes as an object or an array. {@link #of} has the rules by which protobuf's types nest; they are those
 * of the JSON codec.
 */
abstract sealed class Parts permits MessageFields, AnyContent, MapEntries, ListElements {

    static final String ANY = "google.protobuf.Any";

    static final String STRUCT = "google.protobuf.Struct";
    static final String VALUE = "google.protobuf.Value";
    static final String LIST = "google.protobuf.ListValue";

    /** The value that has these parts. */
    final NestedValue whole;

    private volatile @Nullable List<NestedValue> all;

    Parts(NestedValue whole) {
        this.whole = whole;
    }

    /** Returns the parts of a value; null for a single value. */
    static @Nullable Parts of(NestedValue whole) {
        FieldDescriptor field = whole.field();
        if (field != null && whole.isWholeList()) {
            List<?> items = whole.value() instanceof List<?> given ? given : List.of();
            return field.isMapField()
                    ? new MapEntries(whole, field, items, false, changed -> changed)
                    : new ListElements(whole, field, items, changed -> changed);
        }
        Descriptor type = whole.messageType();
        if (type == null) {
            return null;
        }
        Message message = whole.value() instanceof Message given ? given : DynamicMessage.getDefaultInstance(type);
        return JsonCodec.hasFieldsAsMembers(type)
                ? new MessageFields(whole, message, whole.anyDepth, "", changed -> changed)
                : ofOwnForm(whole, message, changed -> changed);
    }

    /**
     * Returns the parts of one of protobuf's own messages.
     *
     * @param wrap returns the new whole value for a changed message
     */
    private static @Nullable Parts ofOwnForm(NestedValue whole, Message message, Function<Message, Object> wrap) {
        Descriptor type = message.getDescriptorForType();
        if (!message.getUnknownFields().asMap().isEmpty()) {
            return null;
        }
        return switch (type.getFullName()) {
            case ANY -> AnyContent.of(whole, message);
            case STRUCT, LIST -> {
                FieldDescriptor only = type.findFieldByNumber(1);
                List<?> items = (List<?>) message.getField(only);
                Function<List<Object>, Object> inMessage = changed -> wrap.apply(withField(message, only, changed));
                yield only.isMapField()
                        ? new MapEntries(whole, only, items, true, inMessage)
                        : new ListElements(whole, only, items, inMessage);
            }
            case VALUE -> {
                FieldDescriptor kind = whole.value() == null
                        ? type.findFieldByName("struct_value")
                        : message.getOneofFieldDescriptor(type.getOneofs().get(0));
                yield kind != null && message.getField(kind) instanceof Message inner
                        ? ofOwnForm(whole, inner, changed -> withField(message, kind, changed))
                        : null;
            }
            default -> null;
        };
    }

    /** Returns a message with another value in a field; null clears it. The result takes messages of any class as values. */
    static Message withField(Message message, FieldDescriptor field, @Nullable Object value) {
        DynamicMessage.Builder changed = DynamicMessage.newBuilder(message);
        return (value == null ? changed.clearField(field) : changed.setField(field, value)).buildPartial();
    }

    /** Returns the parts that are set, in the order of the JSON. */
    final List<NestedValue> all() {
        List<NestedValue> found = all;
        if (found == null) {
            found = find();
            all = found;
        }
        return found;
    }

    /** Returns {@link #all} anew. */
    abstract List<NestedValue> find();

    /** Returns the part that the first steps name, and removes these steps. */
    abstract NestedValue take(Deque<FieldPath.Step> steps);

    /** Returns the printed step to the part with a {@link NestedValue#key}. */
    abstract FieldPath.Step step(Object key);

    /** Returns the whole value with another part, or without it if that is null. */
    abstract Object with(Object key, @Nullable Object part);

    /** Returns a name that is equal for two values whose parts can be compared one by one. */
    abstract String form();

    /** Returns the {@link NestedValue#anyDepth} of the parts. */
    int anyDepthOfParts() {
        return whole.anyDepth;
    }

    /** Returns the name or key in a step, which must be one. */
    final String member(FieldPath.Step step, String example) {
        if (step instanceof FieldPath.Name name) {
            return name.name();
        }
        if (step instanceof FieldPath.Key key) {
            return key.key();
        }
        throw whole.refusal("is not a list; name " + example + " in the place of " + FieldPath.NODE.with(step));
    }
}
