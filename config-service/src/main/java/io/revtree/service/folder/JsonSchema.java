package io.revtree.service.folder;

import static io.revtree.service.folder.ScalarSchemas.anyOf;
import static io.revtree.service.folder.ScalarSchemas.object;
import static io.revtree.service.folder.ScalarSchemas.orOpaque;
import static io.revtree.service.folder.ScalarSchemas.texts;
import static io.revtree.service.folder.ScalarSchemas.typed;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Value;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generator of one JSON Schema (draft-07), by which an editor completes and checks a message. The schema accepts all that
 * {@link JsonCodec} writes, if the secrets are sealed, and the usual spellings that it reads.
 *
 * <p>Editors propose the members in {@code properties}, but not those in {@code patternProperties}. So the former has the proto names, and
 * the latter all else that is allowed. A type below a secret field has a second definition, in which each text is sealed. Not thread-safe.
 *
 * <p>Rules are left out: an export can have old violations, and the patterns of RE2 differ from those of JavaScript.
 */
public final class JsonSchema {

    private static final String SEALED = "-sealed";
    private static final String URL_PREFIX = "type.googleapis.com/";
    private static final String OWN_MEMBERS = "^@(type|base64|unknown)$";
    private static final Set<String> NULLABLE = Set.of("google.protobuf.Value", "google.protobuf.NullValue");

    private final JsonCodec codec;
    private final Descriptor top;
    private final Set<String> secrets;
    private final Map<String, JsonObject> definitions = new TreeMap<>();

    /** Definitions that are named and not written yet. A queue, since a chain of types can be longer than the stack. */
    private final Queue<Runnable> unwritten = new ArrayDeque<>();

    private JsonSchema(JsonCodec codec, Set<String> secrets, Descriptor top) {
        this.codec = codec;
        this.secrets = secrets;
        this.top = top;
    }

    /**
     * Returns the schema of a file, which refers to no other document.
     *
     * @param secrets the full names of the secret fields
     * @param type the type of the message that the file holds
     * @param elsewhere the fields that must not stand in the file, each by the proto names that lead to it from that type
     */
    public static JsonObject of(
            JsonCodec codec, Set<String> secrets, Descriptor type, Collection<List<String>> elsewhere) {
        return new JsonSchema(codec, secrets, type).file(elsewhere);
    }

    private JsonObject file(Collection<List<String>> elsewhere) {
        JsonObject schema = object("$schema", new JsonPrimitive("http://json-schema.org/draft-07/schema#"));
        message(top, false, elsewhere).asMap().forEach(schema::add);
        if (JsonCodec.hasFieldsAsMembers(top)) {
            schema.addProperty("type", "object");
            // These members hold the anchors of a YAML file, or name this schema.
            schema.getAsJsonObject("patternProperties").add("^(x-|\\.|\\$schema$)", new JsonObject());
        }
        FieldDescriptor content = FileForm.content(top);
        if (content != null) {
            JsonObject map = field(content, secrets.contains(content.getFullName()), List.of());
            schema.add(
                    "additionalProperties",
                    Objects.requireNonNullElse(map.get("additionalProperties"), new JsonObject()));
        }
        FieldDescriptor items = FileForm.items(top);
        if (items != null) {
            JsonObject list = field(items, secrets.contains(items.getFullName()), List.of());
            schema.add("type", texts(List.of("object", "array")));
            schema.add("items", Objects.requireNonNullElse(list.get("items"), new JsonObject()));
        }
        while (!unwritten.isEmpty()) {
            unwritten.remove().run();
        }
        JsonObject all = new JsonObject();
        definitions.forEach(all::add);
        schema.add("definitions", all);
        return schema;
    }

    private JsonObject reference(String name, Supplier<JsonObject> definition) {
        if (definitions.putIfAbsent(name, new JsonObject()) == null) {
            unwritten.add(() -> definitions.put(name, definition.get()));
        }
        return object("$ref", new JsonPrimitive("#/definitions/" + name));
    }

    private JsonObject reference(Descriptor type, boolean isSecret) {
        return reference(type.getFullName() + (isSecret ? SEALED : ""), () -> message(type, isSecret, List.of()));
    }

    private JsonObject message(Descriptor type, boolean isSecret, Collection<List<String>> elsewhere) {
        if (JsonCodec.isWrapper(type)) {
            FieldDescriptor value = type.findFieldByName("value");
            return orOpaque(isSecret && isSealable(value) ? sealed(value) : ScalarSchemas.of(value));
        }
        return switch (type.getFullName()) {
            case "google.protobuf.Any" -> any(isSecret);
            case "google.protobuf.Timestamp" -> ScalarSchemas.time();
            case "google.protobuf.Duration" -> ScalarSchemas.duration();
            case "google.protobuf.FieldMask" -> orOpaque(typed("string", "null"));
            case "google.protobuf.Struct" -> free(isSecret, "object", "null");
            case "google.protobuf.ListValue" -> free(isSecret, "array", "null");
            case "google.protobuf.Value" -> free(isSecret, "string", "number", "boolean", "object", "array", "null");
            default -> fields(type, isSecret, elsewhere);
        };
    }

    /** Returns the schema of free JSON. */
    private JsonObject free(boolean isSecret, String... kinds) {
        JsonObject schema = typed(kinds);
        if (isSecret) {
            schema.add("pattern", ScalarSchemas.sealed(false).get("pattern"));
            schema.add("items", reference(Value.getDescriptor(), true));
            schema.add("additionalProperties", reference(Value.getDescriptor(), true));
        }
        return anyOf(schema, orOpaque(typed("object")));
    }

    private JsonObject fields(Descriptor type, boolean isSecret, Collection<List<String>> elsewhere) {
        JsonObject proposed = new JsonObject();
        JsonObject allowed = object(OWN_MEMBERS, typed("string"));
        for (FieldDescriptor field : type.getFields()) {
            List<List<String>> below = elsewhere.stream()
                    .filter(names -> names.get(0).equals(field.getName()))
                    .map(names -> names.subList(1, names.size()))
                    .toList();
            if (below.contains(List.<String>of())) {
                continue;
            }
            JsonObject schema = field(field, isSecret || secrets.contains(field.getFullName()), below);
            names(field).skip(1).forEach(name -> allowed.add("^" + quoted(name) + "$", schema.deepCopy()));
            if (!schema.has("$ref") || !secrets.contains(field.getFullName())) {
                schema.addProperty("description", description(field));
            }
            proposed.add(field.getName(), schema);
        }
        JsonObject schema = object("title", new JsonPrimitive(type.getFullName()));
        schema.add("type", texts(List.of("object", "null")));
        schema.add("properties", proposed);
        schema.add("patternProperties", allowed);
        schema.addProperty("additionalProperties", false);
        JsonObject exclusions = exclusions(type);
        if (!exclusions.isEmpty()) {
            schema.add("dependencies", exclusions);
        }
        return schema;
    }

    /** Returns the members that stand for a field, the proto name first. */
    private Stream<String> names(FieldDescriptor field) {
        return Stream.of(field.getName(), field.getJsonName())
                .distinct()
                .filter(name -> field.equals(codec.field(field.getContainingType(), name)));
    }

    /** Returns a regular expression for a text, in the syntax that Java and JavaScript share. */
    private static String quoted(String text) {
        return text.replaceAll("[\\\\^$.*+?()\\[\\]{}|]", "\\\\$0");
    }

    /** Returns, for each member of a oneof, the condition that it is unset or the later members are. */
    private JsonObject exclusions(Descriptor type) {
        JsonObject exclusions = new JsonObject();
        for (OneofDescriptor oneof : type.getRealOneofs()) {
            List<String> names = oneof.getFields().stream().flatMap(this::names).toList();
            for (int i = 0; i < names.size() - 1; i++) {
                JsonObject condition = object("if", unset(type, names.subList(i, i + 1)));
                condition.add("else", unset(type, names.subList(i + 1, names.size())));
                exclusions.add(names.get(i), condition);
            }
        }
        return exclusions;
    }

    /** Returns the schema of an object in which some members are absent, or null where null is not a value. */
    private JsonObject unset(Descriptor type, List<String> names) {
        JsonObject members = new JsonObject();
        names.stream()
                .collect(Collectors.partitioningBy(
                        name -> NULLABLE.contains(typeName(Objects.requireNonNull(codec.field(type, name)))),
                        Collectors.mapping(JsonSchema::quoted, Collectors.joining("|"))))
                .forEach((isNullable, pattern) -> {
                    if (!pattern.isEmpty()) {
                        JsonObject set = isNullable ? new JsonObject() : object("not", typed("null"));
                        members.add("^(" + pattern + ")$", object("not", set));
                    }
                });
        return object("patternProperties", members);
    }

    private static String description(FieldDescriptor field) {
        OneofDescriptor oneof = field.getRealContainingOneof();
        String type = field.isMapField()
                ? "map<" + typeName(entry(field, "key")) + ", " + typeName(entry(field, "value")) + ">"
                : (field.isRepeated() ? "repeated " : "") + typeName(field);
        return type
                + (field.getOptions().getDeprecated() ? ", deprecated" : "")
                + (oneof == null || oneof.getFieldCount() == 1
                        ? ""
                        : oneof.getFields().stream()
                                .map(FieldDescriptor::getName)
                                .collect(Collectors.joining(", ", "; only one of these can be set: ", "")));
    }

    private static String typeName(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static FieldDescriptor entry(FieldDescriptor map, String part) {
        return map.getMessageType().findFieldByName(part);
    }

    private JsonObject field(FieldDescriptor field, boolean isSecret, List<List<String>> elsewhere) {
        if (field.isMapField()) {
            JsonObject map = typed("object", "null");
            map.add("propertyNames", ScalarSchemas.key(entry(field, "key")));
            map.add("additionalProperties", value(entry(field, "value"), isSecret, elsewhere));
            return map;
        }
        if (field.isRepeated()) {
            JsonObject list = typed("array", "null");
            list.add("items", value(field, isSecret, elsewhere));
            return list;
        }
        return value(field, isSecret, elsewhere);
    }

    private JsonObject value(FieldDescriptor field, boolean isSecret, List<List<String>> elsewhere) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            Descriptor type = field.getMessageType();
            return elsewhere.isEmpty() ? reference(type, isSecret) : message(type, isSecret, elsewhere);
        }
        // The hyphen keeps a scalar apart from a message of the same name.
        String name = typeName(field) + (field.getJavaType() == FieldDescriptor.JavaType.ENUM ? "" : "-value");
        return isSecret && isSealable(field)
                ? reference(name + SEALED, () -> sealed(field))
                : reference(name, () -> ScalarSchemas.of(field));
    }

    private static boolean isSealable(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.STRING || field.getType() == FieldDescriptor.Type.BYTES;
    }

    private static JsonObject sealed(FieldDescriptor field) {
        return ScalarSchemas.sealed(field.getType() == FieldDescriptor.Type.BYTES);
    }

    /** Returns the schema of an Any, whose {@code @type} chooses its other members. */
    private JsonObject any(boolean isSecret) {
        List<Descriptor> known = codec.anyTypes(top).stream()
                .sorted(Comparator.comparing(Descriptor::getFullName))
                .toList();
        JsonArray conditions = new JsonArray();
        conditions.add(anyOf(required("@type"), object("maxProperties", new JsonPrimitive(0))));
        List<String> urls = new ArrayList<>();
        for (Descriptor type : known) {
            urls.add(URL_PREFIX + type.getFullName());
            JsonObject isNamed = required("@type");
            isNamed.add("properties", object("@type", pattern("/" + quoted(type.getFullName()) + "$")));
            JsonObject condition = object("if", isNamed);
            condition.add("then", packed(type, isSecret));
            conditions.add(condition);
        }
        // A type that the schema lacks needs its bytes. A URL of another host is not checked.
        JsonObject otherHost = pattern("/");
        otherHost.add("not", pattern("^" + quoted(URL_PREFIX)));
        JsonObject url = anyOf(object("enum", texts(urls)), otherHost);
        JsonObject schema = typed("object", "null");
        schema.add("properties", object("@type", typed("string")));
        schema.add("if", required("@base64"));
        schema.add("else", object("properties", object("@type", url)));
        schema.add("allOf", conditions);
        return schema;
    }

    private JsonObject packed(Descriptor type, boolean isSecret) {
        if (JsonCodec.hasFieldsAsMembers(type)) {
            return reference(type, isSecret);
        }
        JsonObject schema = object("properties", object("value", reference(type, isSecret)));
        schema.add("patternProperties", object(OWN_MEMBERS, typed("string")));
        schema.addProperty("additionalProperties", false);
        return schema;
    }

    private static JsonObject required(String member) {
        return object("required", texts(List.of(member)));
    }

    private static JsonObject pattern(String pattern) {
        return object("pattern", new JsonPrimitive(pattern));
    }
}
