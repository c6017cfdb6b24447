package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.Parser;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts protobuf's Struct, Value and ListValue to and from JSON. They hold free JSON, and sometimes values that JSON
 * does not have, for example NaN.
 */
final class FreeForm {

    /** More than protobuf reads; each level takes two messages or three. */
    private static final int DEPTH_MAX = 50;

    private FreeForm() {}

    static JsonElement json(Struct struct) {
        Map<String, Value> fields = struct.getFieldsMap();
        // Such an object would be taken for an opaque form itself.
        boolean ambiguous = fields.keySet().equals(Set.of(OpaqueForm.TYPE, OpaqueForm.BYTES));
        if (ambiguous || hasMore(struct)) {
            return OpaqueForm.of(struct);
        }
        JsonObject object = new JsonObject();
        fields.forEach((name, value) -> object.add(name, json(value)));
        return object;
    }

    static JsonElement json(ListValue list) {
        if (hasMore(list)) {
            return OpaqueForm.of(list);
        }
        JsonArray array = new JsonArray();
        list.getValuesList().forEach(value -> array.add(json(value)));
        return array;
    }

    static JsonElement json(Value value) {
        JsonElement json = hasMore(value) ? null : plain(value);
        return json == null ? OpaqueForm.of(value) : json;
    }

    private static boolean hasMore(Message message) {
        return !message.getUnknownFields().asMap().isEmpty();
    }

    private static @Nullable JsonElement plain(Value value) {
        return switch (value.getKindCase()) {
            case NULL_VALUE -> value.getNullValueValue() == 0 ? JsonNull.INSTANCE : null;
            case NUMBER_VALUE ->
                Double.isFinite(value.getNumberValue()) ? FreeNumber.json(value.getNumberValue()) : null;
            case STRING_VALUE -> new JsonPrimitive(value.getStringValue());
            case BOOL_VALUE -> new JsonPrimitive(value.getBoolValue());
            case STRUCT_VALUE -> json(value.getStructValue());
            case LIST_VALUE -> json(value.getListValue());
            case KIND_NOT_SET -> null;
        };
    }

    static Struct struct(JsonElement json) {
        return struct(json, 0);
    }

    static ListValue list(JsonElement json) {
        return list(json, 0);
    }

    static Value value(JsonElement json) {
        return value(json, 0);
    }

    private static Struct struct(JsonElement json, int depth) {
        Struct opaque = opaque(json, Struct.getDefaultInstance(), Struct.parser());
        if (opaque != null) {
            return opaque;
        }
        Struct.Builder struct = Struct.newBuilder();
        for (Map.Entry<String, JsonElement> member : MessageReader.object(json).entrySet()) {
            try {
                struct.putFields(
                        Scalars.string(new JsonPrimitive(member.getKey())), value(member.getValue(), depth + 1));
            } catch (UnfitJsonException e) {
                throw e.in(member.getKey());
            }
        }
        return struct.build();
    }

    private static ListValue list(JsonElement json, int depth) {
        ListValue opaque = opaque(json, ListValue.getDefaultInstance(), ListValue.parser());
        if (opaque != null) {
            return opaque;
        }
        ListValue.Builder list = ListValue.newBuilder();
        for (JsonElement element : MessageReader.array(json)) {
            try {
                list.addValues(value(element, depth + 1));
            } catch (UnfitJsonException e) {
                throw e.in(list.getValuesCount());
            }
        }
        return list.build();
    }

    private static Value value(JsonElement given, int depth) {
        if (depth > DEPTH_MAX) {
            throw new UnfitJsonException(MessageReader.TOO_DEEP);
        }
        JsonElement json = UntypedScalar.typed(given);
        Value opaque = opaque(json, Value.getDefaultInstance(), Value.parser());
        if (opaque != null) {
            return opaque;
        }
        Value.Builder value = Value.newBuilder();
        if (json instanceof JsonArray || OpaqueForm.bytes(json, ListValue.getDescriptor()) != null) {
            return value.setListValue(list(json, depth)).build();
        }
        if (json instanceof JsonObject) {
            return value.setStructValue(struct(json, depth)).build();
        }
        if (!(json instanceof JsonPrimitive primitive)) {
            return value.setNullValue(NullValue.NULL_VALUE).build();
        }
        if (primitive.isBoolean()) {
            return value.setBoolValue(primitive.getAsBoolean()).build();
        }
        if (!primitive.isNumber()) {
            return value.setStringValue(Scalars.string(json)).build();
        }
        return value.setNumberValue(FreeNumber.value(json)).build();
    }

    private static <M extends Message> @Nullable M opaque(JsonElement json, M type, Parser<M> parser) {
        ByteString bytes = OpaqueForm.bytes(json, type.getDescriptorForType());
        try {
            return bytes == null ? null : parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new UnfitJsonException(json, "holds bytes that are not a message of its type");
        }
    }
}
