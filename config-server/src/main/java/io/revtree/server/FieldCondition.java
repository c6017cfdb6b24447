package io.revtree.server;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonPart;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A field and the value that it must have, as in {@code vlan=7}, {@code config.log_level=DEBUG} or
 * {@code labels.site=Faro}. The value {@code null} stands for a field that is unset.
 *
 * @param field the name; dots lead into plain sub-messages, and what follows the name of a map is a key
 * @param value the value
 */
record FieldCondition(String field, String value) {

    /**
     * Parses a condition.
     *
     * @throws HttpFault if it has no equals sign
     */
    static FieldCondition parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw HttpFault.badRequest("where is a field and a value, as in vlan=7, not " + text);
        }
        return new FieldCondition(text.substring(0, equals), text.substring(equals + 1));
    }

    /**
     * Returns a test for nodes, which is true if a node would stay as it is when it got the value, and false if its type
     * does not have the field. Used by one thread.
     */
    Predicate<Message> test(TreeJson json) {
        Map<Descriptor, Predicate<Message>> tests = new HashMap<>();
        return node -> tests.computeIfAbsent(
                        node.getDescriptorForType(), type -> test(node.getDefaultInstanceForType(), json))
                .test(node);
    }

    /** Returns the test for one type. It reads a plain value once, because a search can look at very many nodes. */
    private Predicate<Message> test(Message empty, TreeJson json) {
        Descriptor type = empty.getDescriptorForType();
        JsonObject changes = patch(type, field, json);
        if (changes == null) {
            return node -> false;
        }
        JsonPart patch = JsonPart.parse("where", changes.toString(), Map.of());
        FieldDescriptor known = type.findFieldByName(changes.keySet().iterator().next());
        if (known.isRepeated() || known.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return node -> node.equals(patched(node, patch, json));
        }
        Message wanted = patched(empty, patch, json);
        return node -> wanted != null
                && node.hasField(known) == wanted.hasField(known)
                && node.getField(known).equals(wanted.getField(known));
    }

    /** Returns a node with the value; null if the value does not fit the field. */
    private static @Nullable Message patched(Message node, JsonPart patch, TreeJson json) {
        try {
            return json.codec().patch(node, patch);
        } catch (InvalidJsonException e) {
            return null;
        }
    }

    /** Returns a merge patch that sets the field; null if the type does not have it. */
    private @Nullable JsonObject patch(Descriptor type, String name, TreeJson json) {
        int dot = name.indexOf('.');
        FieldDescriptor known = json.codec().field(type, dot < 0 ? name : name.substring(0, dot));
        if (known == null) {
            return null;
        }
        JsonElement inner;
        if (dot < 0) {
            inner = json(known);
        } else if (known.isMapField()) {
            JsonObject entry = new JsonObject();
            entry.add(name.substring(dot + 1), json(known.getMessageType().findFieldByNumber(2)));
            inner = entry;
        } else if (known.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            inner = patch(known.getMessageType(), name.substring(dot + 1), json);
        } else {
            inner = null;
        }
        if (inner == null) {
            return null;
        }
        JsonObject patch = new JsonObject();
        patch.add(known.getName(), inner);
        return patch;
    }

    private JsonElement json(FieldDescriptor of) {
        if (value.equals("null")) {
            return JsonNull.INSTANCE;
        }
        boolean isBool = of.getJavaType() == FieldDescriptor.JavaType.BOOLEAN;
        return isBool ? new JsonPrimitive(value.equals("true")) : new JsonPrimitive(value);
    }

    @Override
    public String toString() {
        return field + "=" + value;
    }
}
