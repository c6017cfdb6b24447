package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads messages from JSON: what {@link MessageWriter} writes, and all spellings that protobuf's JSON mapping allows. */
final class MessageReader {

    static final String TOO_DEEP =
            "nests too deeply for protobuf, which reads at most 100 nested messages, or 33 nested objects of free JSON";

    private static final Pattern NAME = Pattern.compile("[A-Za-z_@.][\\w.-]*+");

    private final JsonTypes types;
    private final JsonSource source;
    private final boolean whole;
    private @Nullable Consumer<Alteration> altered;
    private JsonElement outermost = JsonNull.INSTANCE;

    /** The object whose member is being read, and the name of that member. */
    private @Nullable JsonObject currentObject;

    private String memberName = "";

    /**
     * Creates a reader for the elements of a text.
     *
     * @param source the text, already parsed
     * @param whole whether required fields must be given, outside of an Any
     */
    MessageReader(JsonTypes types, JsonSource source, boolean whole) {
        this.types = types;
        this.source = source;
        this.whole = whole;
    }

    /** See {@link JsonCodec#noting}. */
    MessageReader noting(@Nullable Consumer<Alteration> listener, JsonElement text) {
        altered = listener;
        outermost = text;
        return this;
    }

    private void noteAltered(FieldDescriptor field, @Nullable String effect) {
        if (altered != null && effect != null && FileForm.hasPlainSpelling(field.getFile())) {
            altered.accept(new Alteration(
                    field,
                    effect,
                    source,
                    outermost,
                    currentObject,
                    currentObject == null ? field.getName() : memberName));
        }
    }

    Message read(JsonElement json, Descriptor type) {
        Message.Builder message = DynamicMessage.newBuilder(type);
        merge(json, message);
        return message.buildPartial();
    }

    /** Reads a value as {@link JsonCodec#readValue} does. */
    @Nullable
    Object read(JsonElement json, FieldDescriptor field, boolean isElement) {
        Message.Builder owner = DynamicMessage.newBuilder(field.getContainingType());
        if (isElement) {
            return element(field, json, owner);
        }
        if (clears(field, json)) {
            return null;
        }
        mergeField(field, json, owner);
        return owner.buildPartial().getField(field);
    }

    private static boolean clears(FieldDescriptor field, JsonElement json) {
        return isNull(field, json) && (field.isRepeated() || !JsonTypes.hasNull(field));
    }

    private void merge(JsonElement json, Message.Builder message) {
        Descriptor type = message.getDescriptorForType();
        ByteString opaque = OpaqueForm.bytes(json, type);
        WellKnownType<?> wellKnown = WellKnownType.of(type);
        if (opaque != null) {
            merge(opaque, "the bytes are not a message of type " + type.getFullName(), message);
        } else if (wellKnown != null) {
            merge(wellKnown.bytes(json), TOO_DEEP, message);
        } else if (JsonTypes.isAny(type)) {
            merge(any(json).toByteString(), TOO_DEEP, message);
        } else if (JsonTypes.isWrapper(type)) {
            FieldDescriptor value = type.findFieldByName("value");
            message.setField(value, Scalars.value(value, json));
        } else {
            JsonObject object = object(json);
            mergeFields(object, message);
            if (whole) {
                refuseMissing(object, message);
            }
        }
    }

    private void refuseMissing(JsonObject object, Message.Builder message) {
        for (FieldDescriptor field : types.required(message.getDescriptorForType())) {
            if (!message.hasField(field) && !object.has(field.getName()) && !object.has(field.getJsonName())) {
                throw new UnfitJsonException(
                        "the required field " + field.getName() + " is missing; give it, or null to leave it unset");
            }
        }
    }

    private static void merge(ByteString bytes, String problem, Message.Builder message) {
        try {
            message.mergeFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new UnfitJsonException(problem);
        }
    }

    static JsonObject object(JsonElement json) {
        if (json instanceof JsonObject object) {
            return object;
        }
        throw new UnfitJsonException(json, "stands where an object belongs");
    }

    static JsonArray array(JsonElement json) {
        if (json instanceof JsonArray array) {
            return array;
        }
        throw new UnfitJsonException(json, "stands where a list belongs");
    }

    private void mergeFields(JsonObject object, Message.Builder message) {
        Set<FieldDescriptor> set =
                object.has(MessageWriter.UNKNOWN) ? mergeUnknown(object.get(MessageWriter.UNKNOWN), message) : Set.of();
        for (Map.Entry<String, JsonElement> member : object.entrySet()) {
            if (!member.getKey().equals(MessageWriter.UNKNOWN)
                    && !holdsAnchorsAlone(member.getKey(), object, message.getDescriptorForType())) {
                try {
                    FieldDescriptor field = field(member.getKey(), object, message.getDescriptorForType());
                    if (set.contains(field) && !field.isMapField()) {
                        throw givenTwice(field);
                    }
                    currentObject = object;
                    memberName = member.getKey();
                    if (altered != null && !memberName.equals(types.spelling(field))) {
                        noteAltered(field, "is named " + types.spelling(field));
                    }
                    mergeField(field, member.getValue(), message);
                } catch (UnfitJsonException e) {
                    FieldDescriptor field = types.field(message.getDescriptorForType(), member.getKey());
                    throw field == null
                            ? inUnknown(e, member)
                            : e.in(member.getKey()).of(field);
                }
            }
        }
    }

    private static UnfitJsonException inUnknown(UnfitJsonException fault, Map.Entry<String, JsonElement> member) {
        return isStray(member.getKey(), member.getValue()) ? fault.inStray(member.getKey()) : fault.in(member.getKey());
    }

    /** Returns whether a member may be a value or a part of one. YAML reads <code>{password:x}</code> as a name without a value. */
    private static boolean isStray(String name, JsonElement value) {
        return value.isJsonNull() || !NAME.matcher(name).matches();
    }

    /** Returns whether a member is only a place for anchors, with a name as in the files of Docker Compose or GitLab. */
    private boolean holdsAnchorsAlone(String name, JsonObject object, Descriptor type) {
        return (name.startsWith("x-") || name.startsWith("."))
                && types.field(type, name) == null
                && source.definesAnchor(object, name);
    }

    /** Takes over encoded fields, and returns those that the schema has after all: it can have grown since they were written. */
    private static Set<FieldDescriptor> mergeUnknown(JsonElement json, Message.Builder message) {
        try {
            ByteString fields = Scalars.bytes(json);
            message.setUnknownFields(UnknownFieldSet.parseFrom(fields));
            return DynamicMessage.newBuilder(message.getDescriptorForType())
                    .mergeFrom(fields)
                    .buildPartial()
                    .getAllFields()
                    .keySet();
        } catch (InvalidProtocolBufferException e) {
            throw new UnfitJsonException(json, "holds bytes that are not protobuf fields").in(MessageWriter.UNKNOWN);
        } catch (UnfitJsonException e) {
            throw e.in(MessageWriter.UNKNOWN);
        }
    }

    private FieldDescriptor field(String name, JsonObject object, Descriptor type) {
        FieldDescriptor field = types.field(type, name);
        if (field == null) {
            String problem = Misspelling.noField(type, name)
                    + (source.definesAnchor(object, name) ? "; if it only holds anchors, name it x-" + name : "");
            throw isStray(name, object.get(name))
                    ? UnfitJsonException.ofStrayName(problem, Misspelling.noSuchField(type, name))
                            .lackingField()
                    : new UnfitJsonException(problem).lackingField();
        }
        if (!name.equals(field.getName()) && object.has(field.getName())) {
            throw givenTwice(field);
        }
        return field;
    }

    static UnfitJsonException givenTwice(FieldDescriptor field) {
        return new UnfitJsonException("the field " + field.getName() + " is given twice; give it once");
    }

    private void mergeField(FieldDescriptor field, JsonElement json, Message.Builder message) {
        if (clears(field, json)) {
            noteAltered(field, "is left out as null");
            return;
        }
        if (field.isRepeated()
                && (field.isMapField() ? object(json).isEmpty() : array(json).isEmpty())) {
            noteAltered(field, "is left out as empty");
        }
        if (field.isMapField()) {
            mergeMap(field, object(json), message);
        } else if (field.isRepeated()) {
            for (JsonElement element : array(json)) {
                try {
                    message.addRepeatedField(field, element(field, element, message));
                } catch (UnfitJsonException e) {
                    throw e.in(message.getRepeatedFieldCount(field));
                }
            }
        } else {
            OneofDescriptor oneof = field.getContainingOneof();
            FieldDescriptor other = oneof == null ? null : message.getOneofFieldDescriptor(oneof);
            if (other != null) {
                throw new UnfitJsonException(
                        "is set together with " + other.getName() + "; only one of the two can be set");
            }
            message.setField(field, value(field, json, message));
        }
    }

    private void mergeMap(FieldDescriptor map, JsonObject object, Message.Builder message) {
        FieldDescriptor key = map.getMessageType().findFieldByName("key");
        FieldDescriptor value = map.getMessageType().findFieldByName("value");
        // A key can be spelled in two ways, such as 1 and 1.0.
        Map<Object, String> spellings = new HashMap<>();
        for (Map.Entry<String, JsonElement> member : object.entrySet()) {
            try {
                Message.Builder entry = message.newBuilderForField(map);
                entry.setField(key, Scalars.value(key, source.key(object, member.getKey())));
                String other = spellings.put(entry.getField(key), member.getKey());
                if (other != null) {
                    throw new UnfitJsonException("is the same key as \"" + other + "\"; give each key once");
                }
                entry.setField(value, element(value, member.getValue(), entry));
                message.addRepeatedField(map, entry.buildPartial());
            } catch (UnfitJsonException e) {
                throw member.getValue().isJsonNull() ? e.inStray(member.getKey()) : e.in(member.getKey());
            }
        }
    }

    private static boolean isNull(FieldDescriptor field, JsonElement json) {
        return JsonTypes.isText(field) ? json.isJsonNull() : UntypedScalar.isNull(json);
    }

    private Object element(FieldDescriptor field, JsonElement json, Message.Builder owner) {
        if (isNull(field, json) && !JsonTypes.hasNull(field)) {
            throw new UnfitJsonException("null cannot stand in a list or a map; leave it out");
        }
        return value(field, json, owner);
    }

    private Object value(FieldDescriptor field, JsonElement json, Message.Builder owner) {
        if (altered != null && json instanceof JsonPrimitive scalar) {
            noteAltered(field, PlainReading.effect(field, scalar));
        }
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            if (whole) {
                NumberTexts.refuseLoss(field, json);
            }
            return isNull(field, json) ? field.getEnumType().findValueByNumber(0) : Scalars.value(field, json);
        }
        Message.Builder within = owner.newBuilderForField(field);
        merge(
                whole && FreeJson.isTypeOf(field) && FileForm.hasPlainSpelling(field.getFile())
                        ? PlainReading.withBools(json)
                        : json,
                within);
        return within.buildPartial();
    }

    /** Returns the Any of an object. If it has bytes beside fields, the bytes count as long as the fields say the same. */
    private Any any(JsonElement json) {
        JsonObject object = object(json);
        if (object.size() == 0) {
            return Any.getDefaultInstance();
        }
        if (!object.has(OpaqueForm.TYPE)) {
            throw new UnfitJsonException(
                    json, "needs its type, as in {\"@type\": \"" + OpaqueForm.typeOf("pkg.Message") + "\", …}");
        }
        Any.Builder any = Any.newBuilder().setTypeUrl(Scalars.string(object.get(OpaqueForm.TYPE)));
        if (object.has(OpaqueForm.BYTES)) {
            any.setValue(Scalars.bytes(object.get(OpaqueForm.BYTES)));
            if (object.size() == 2) {
                return any.build();
            }
        }
        ByteString content = content(any.getTypeUrl(), object);
        return object.has(OpaqueForm.BYTES) && content.equals(writtenContent(any.build()))
                ? any.build()
                : any.setValue(content).build();
    }

    /** Returns the content that the fields alone would give if the Any was written as JSON. */
    private @Nullable ByteString writtenContent(Any any) {
        TextOutput output = new TextOutput(false);
        new MessageWriter(types, output, JsonForm.STANDARD).write(any);
        JsonText written = new JsonText(output.toString());
        JsonObject fields = written.parse().getAsJsonObject();
        return fields.size() == 2 ? null : new MessageReader(types, written, false).content(any.getTypeUrl(), fields);
    }

    /** Returns whether {@code json} reads as that Any. */
    boolean reads(JsonObject json, Any any) {
        try {
            return any(json).equals(any);
        } catch (UnfitJsonException e) {
            return false;
        }
    }

    private ByteString content(String url, JsonObject object) {
        Descriptor type = types.find(url);
        if (type == null) {
            String near = types.nearest(url);
            throw new UnfitJsonException("the schema has no type for " + url + "; "
                    + (near == null ? "add" : "did you mean " + near + "? Otherwise add")
                    + " the file that declares it to the schema, or give the bytes in " + OpaqueForm.BYTES);
        }
        Message.Builder content = DynamicMessage.newBuilder(type);
        JsonObject members = new JsonObject();
        for (Map.Entry<String, JsonElement> member : object.entrySet()) {
            String name = member.getKey();
            if (!name.equals(OpaqueForm.TYPE) && !name.equals(OpaqueForm.BYTES)) {
                members.add(name, member.getValue());
            }
        }
        MessageReader within = new MessageReader(types, source, false);
        if (JsonTypes.isObject(type)) {
            within.mergeFields(members, content);
        } else {
            within.mergeValue(members, content);
        }
        return content.buildPartial().toByteString();
    }

    /** Reads the content of an Any whose type has a JSON form of its own, which is in the member {@code value}. */
    private void mergeValue(JsonObject members, Message.Builder content) {
        for (Map.Entry<String, JsonElement> member : members.entrySet()) {
            try {
                if (!member.getKey().equals("value")) {
                    throw new UnfitJsonException(content.getDescriptorForType().getFullName()
                            + " in an Any has no such member; give its content in \"value\"");
                }
                merge(member.getValue(), content);
            } catch (UnfitJsonException e) {
                throw inUnknown(e, member);
            }
        }
    }
}
