package io.revtree.service.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.bridge.SentSchemas;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.InvalidSchemaException;
import io.revtree.service.json.BinaryValues;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The schemas that a server has sent with its {@link BinaryValues}, and the reader of these values. Thread-safe. */
final class ReceivedSchemas {

    /** The number of schemas that a request names as known. */
    private static final int NAMED_MAX = 16;

    /** Protobuf's own limit is less than the depth of the longest path. */
    private static final int NESTING_MAX = 1_000;

    /** A schema, with the message types below its root by their full names. */
    private record Known(Schema schema, Map<String, Descriptor> types) {}

    private final Map<String, Known> byId = new LinkedHashMap<>();
    private final Map<FileDescriptor, Schema> byFile = new HashMap<>();

    /** Returns the ids of the schemas that came last, separated by commas. */
    synchronized String ids() {
        return byId.keySet().stream().skip(Math.max(0, byId.size() - NAMED_MAX)).collect(Collectors.joining(","));
    }

    /** Takes up the schemas that are defined anywhere in an answer. */
    synchronized void learn(JsonElement answer) {
        if (answer instanceof JsonArray list) {
            list.forEach(this::learn);
        } else if (answer instanceof JsonObject object) {
            if (object.get("@files") instanceof JsonPrimitive) {
                byId.computeIfAbsent(Answers.text(object, "@schema"), id -> define(object));
            }
            // The values of a conflict are plain JSON, in which users choose the names.
            object.asMap().forEach((name, member) -> {
                if (!name.equals("values") || member.isJsonArray()) {
                    learn(member);
                }
            });
        }
    }

    private static Schema parse(JsonObject definition) throws InvalidProtocolBufferException {
        if (definition.has("@stored")) {
            return SentSchemas.ofStoredForm(Base64.getDecoder().decode(Answers.text(definition, "@stored")));
        }
        FileDescriptorSet files =
                FileDescriptorSet.parseFrom(Base64.getDecoder().decode(Answers.text(definition, "@files")));
        return Schema.builder(files, Answers.text(definition, "@root"))
                .anyTypes(files)
                .build();
    }

    private Known define(JsonObject definition) {
        Schema schema;
        try {
            schema = parse(definition);
        } catch (InvalidProtocolBufferException | InvalidSchemaException | CorruptObjectException e) {
            throw new JsonParseException(e);
        }
        Map<String, Descriptor> types = new HashMap<>();
        collect(schema.root(), types);
        types.values().forEach(type -> byFile.put(type.getFile(), schema));
        schema.anyTypes().values().forEach(type -> byFile.put(type.getFile(), schema));
        return new Known(schema, types);
    }

    private static void collect(Descriptor type, Map<String, Descriptor> types) {
        if (types.putIfAbsent(type.getFullName(), type) == null) {
            type.getFields().stream()
                    .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                    .forEach(field -> collect(field.getMessageType(), types));
        }
    }

    /** Returns the schema that an object names. */
    Schema named(JsonObject object) {
        return known(object).schema();
    }

    private synchronized Known known(JsonObject object) {
        Known known = byId.get(Answers.text(object, "@schema"));
        if (known == null) {
            throw new JsonParseException("a schema is used without its definition");
        }
        return known;
    }

    /** Returns the schema that has a type; for a type of none of them, the one that came last. There must be one. */
    synchronized Schema of(Descriptor type) {
        Schema schema = byFile.get(type.getFile());
        return schema != null
                ? schema
                : List.copyOf(byId.values()).get(byId.size() - 1).schema();
    }

    /** Reads a node. Required fields may be missing. */
    Message node(JsonObject value) {
        Descriptor type = known(value).types().get(Answers.text(value, "@type"));
        if (type == null) {
            throw new JsonParseException("a node has a type that its schema lacks");
        }
        CodedInputStream in = CodedInputStream.newInstance(Base64.getDecoder().decode(Answers.text(value, "@base64")));
        in.setRecursionLimit(NESTING_MAX);
        try {
            return DynamicMessage.newBuilder(type).mergeFrom(in).buildPartial();
        } catch (IOException e) {
            throw new JsonParseException(e);
        }
    }
}
