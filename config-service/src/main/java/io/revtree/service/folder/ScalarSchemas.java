package io.revtree.service.folder;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.json.SealedText;
import java.math.BigInteger;
import java.util.List;

/**
 * The parts of a {@link JsonSchema} for values without fields, in the spellings that the codec reads. Each
 * allows null, which leaves a field unset. The usual type stands first, because editors complete by it.
 */
final class ScalarSchemas {

    private static final String SIGNED = "^[-+]?[0-9]+$";
    private static final String UNSIGNED = "^\\+?[0-9]+$";
    private static final String BOOL = "^(true|false)$";
    private static final String DECIMAL = "^[-+]?(NaN|Infinity|([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][-+]?[0-9]+)?)$";
    private static final String BASE64 = "^[A-Za-z0-9+/_-]*={0,2}$";
    private static final String TIME =
            "^[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2})$";

    private ScalarSchemas() {}

    /** Returns the schema of one value of a field that is not a message. */
    static JsonObject of(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> signed(Integer.SIZE);
            case INT64, SINT64, SFIXED64 -> signed(Long.SIZE);
            case UINT32, FIXED32 -> unsigned(Integer.SIZE);
            case UINT64, FIXED64 -> unsigned(Long.SIZE);
            case FLOAT, DOUBLE -> orOpaque(matching(DECIMAL, "number", "string", "null"));
            case BOOL -> matching(BOOL, "boolean", "string", "null");
            // A text field takes 1.10 and true as they are written. Editors would propose true if the type were listed.
            case STRING -> anyOf(typed("string"), object("not", typed("object", "array")));
            case BYTES -> matching(BASE64, "string", "null");
            case ENUM -> of(field.getEnumType());
            case MESSAGE, GROUP -> throw new IllegalArgumentException(field + " is a message");
        };
    }

    private static JsonObject signed(int bits) {
        BigInteger limit = BigInteger.ONE.shiftLeft(bits - 1);
        return whole(SIGNED, limit.negate(), limit);
    }

    private static JsonObject unsigned(int bits) {
        return whole(UNSIGNED, BigInteger.ZERO, BigInteger.ONE.shiftLeft(bits));
    }

    private static JsonObject whole(String pattern, BigInteger min, BigInteger limit) {
        JsonObject schema = matching(pattern, "integer", "string", "null");
        schema.addProperty("minimum", min);
        schema.addProperty("maximum", limit.subtract(BigInteger.ONE));
        return schema;
    }

    /** Returns the names of an enum, or any number: a value that the schema lacks is written as its number. */
    private static JsonObject of(EnumDescriptor type) {
        List<String> names =
                type.getValues().stream().map(EnumValueDescriptor::getName).toList();
        return anyOf(object("enum", texts(names)), typed("integer", "null"));
    }

    /** Returns the schema of a secret, which is empty or a sealed text. */
    static JsonObject sealed(boolean isBytes) {
        // The prefix has a multiple of three bytes, so its base64 does not depend on the rest.
        String prefix = isBytes ? SealedText.PREFIX_BASE64 : SealedText.PREFIX;
        JsonObject schema = matching("^(" + prefix + ".+)?$", "string", "null");
        schema.addProperty("description", "A secret. Write the text that revtree seal prints, never the plain value.");
        return schema;
    }

    /** Returns the schema of the keys of a map. */
    static JsonObject key(FieldDescriptor key) {
        JsonElement pattern = of(key).get("pattern");
        // An editor takes YAML's merge key for a name.
        return pattern == null
                ? new JsonObject()
                : object("pattern", new JsonPrimitive(pattern.getAsString() + "|^<<$"));
    }

    static JsonObject time() {
        return example("2026-01-31T12:00:00Z", TIME);
    }

    static JsonObject duration() {
        return example("1.5s", "^-?[0-9]+(\\.[0-9]+)?s$");
    }

    private static JsonObject example(String example, String pattern) {
        JsonObject schema = matching(pattern, "string", "null");
        schema.add("examples", texts(List.of(example)));
        return orOpaque(schema);
    }

    /** Lets a schema allow a value by its type and bytes too, in a way that editors do not propose. */
    static JsonObject orOpaque(JsonObject schema) {
        JsonArray types = schema.getAsJsonArray("type");
        if (types == null) {
            return anyOf(schema, orOpaque(typed("object")));
        }
        if (!types.contains(new JsonPrimitive("object"))) {
            types.add("object");
        }
        schema.add("patternProperties", object("^@(type|base64)$", typed("string")));
        schema.addProperty("additionalProperties", false);
        schema.addProperty("minProperties", 2);
        return schema;
    }

    private static JsonObject matching(String pattern, String... types) {
        JsonObject schema = typed(types);
        schema.addProperty("pattern", pattern);
        return schema;
    }

    static JsonObject typed(String... types) {
        return object("type", texts(List.of(types)));
    }

    static JsonObject anyOf(JsonObject... choices) {
        JsonArray all = new JsonArray();
        List.of(choices).forEach(all::add);
        return object("anyOf", all);
    }

    static JsonObject object(String name, JsonElement value) {
        JsonObject object = new JsonObject();
        object.add(name, value);
        return object;
    }

    static JsonArray texts(List<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }
}
