package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * JSON form of a value that has no other one: an object with its type and its bytes, {@code {"@type": …, "@base64": …}}. No field can have
 * such names.
 */
final class OpaqueForm {

    static final String TYPE = "@type";
    static final String BYTES = "@base64";

    private static final String PREFIX = "type.googleapis.com/";

    private OpaqueForm() {}

    /** Returns the {@code @type} of messages with this full name. */
    static String typeOf(String message) {
        return PREFIX + message;
    }

    static JsonObject of(Message message) {
        return of(typeOf(message.getDescriptorForType().getFullName()), message.toByteString());
    }

    static JsonObject of(String type, ByteString bytes) {
        JsonObject form = new JsonObject();
        form.addProperty(TYPE, type);
        form.add(BYTES, Scalars.json(bytes));
        return form;
    }

    /** Returns the bytes of a message of that type; null if {@code json} is not its opaque form. */
    static @Nullable ByteString bytes(JsonElement json, Descriptor type) {
        return isOpaque(json) ? bytes(json, typeOf(type.getFullName())) : null;
    }

    /** Returns the bytes of a value with that {@code @type}; null if {@code json} is not its opaque form. */
    static @Nullable ByteString bytes(JsonElement json, String type) {
        return isOpaque(json)
                        && json.getAsJsonObject().get(TYPE) instanceof JsonPrimitive given
                        && given.getAsString().equals(type)
                ? Scalars.bytes(json.getAsJsonObject().get(BYTES))
                : null;
    }

    static boolean isOpaque(JsonElement json) {
        return json instanceof JsonObject object && object.size() == 2 && object.has(TYPE) && object.has(BYTES);
    }
}
