package io.revtree.spring;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.revtree.Conflict;
import io.revtree.FieldValue;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** JSON of protobuf messages, as the command line of Revtree prints and reads it. Thread-safe. */
final class MessageJson {

    private final JsonCodec codec;

    /**
     * Knows the types of the root's schema, which a field of type Any can hold.
     *
     * @param secretFields returns the full names of the fields whose values an error must not quote; asked only for an error
     */
    MessageJson(@Nullable Class<? extends Message> rootType, Supplier<Set<String>> secretFields) {
        codec = new JsonCodec(
                        rootType == null
                                ? Any.getDescriptor()
                                : GeneratedMessages.defaultInstance(rootType).getDescriptorForType())
                .withSecrets(type -> secretFields.get());
    }

    String write(Message message) {
        return codec.line(message);
    }

    /**
     * Reads a message.
     *
     * @throws io.revtree.internal.proto.json.InvalidJsonException if the text does not fit the type; its message names the field
     */
    Message read(String json, Message prototype) {
        return GeneratedMessages.as(prototype, codec.read(json, prototype.getDescriptorForType()));
    }

    /** Returns the place and the JSON text of a value, without the parts that it repeats. */
    static Map<String, String> members(FieldValue value) {
        return new TreeMap<>(
                Map.of("field", value.path().toString(), "pointer", value.pointer(), "json", value.json()));
    }

    /** Returns the values of a conflict by their sides; null where a side has none. */
    static Map<String, Conflict.@Nullable Value> sides(Conflict.Values values) {
        Map<String, Conflict.@Nullable Value> sides = new LinkedHashMap<>();
        sides.put("base", values.base());
        sides.put("ours", values.ours());
        sides.put("theirs", values.theirs());
        return sides;
    }
}
