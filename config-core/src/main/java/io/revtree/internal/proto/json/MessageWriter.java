package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Writes a message as JSON in a {@link JsonForm}. Not thread-safe. */
final class MessageWriter {

    /** The member with the encoded fields that have no name in the schema: unknown fields and extensions. */
    static final String UNKNOWN = "@unknown";

    private final JsonTypes types;
    private final JsonSink out;
    private final JsonForm form;

    /** The levels of children that the present message was read with; negative for all. */
    private int levels;

    /** The number of messages from the outermost Any to here; 0 outside of an Any. */
    private int depth;

    /** Creates a writer for one message. */
    MessageWriter(JsonTypes types, JsonSink out, JsonForm form) {
        this.types = types;
        this.out = out;
        this.form = form;
        this.levels = form.levels();
    }

    void writeOutermost(Message message) {
        Descriptor type = message.getDescriptorForType();
        if (!form.isFile() || !JsonTypes.isObject(type)) {
            write(message);
            return;
        }
        List<Message> documents = out.hasDocuments() ? FileForm.documents(message) : List.of(message);
        writeDocument(documents.get(0));
        for (Message next : documents.subList(1, documents.size())) {
            out.nextDocument();
            writeDocument(next);
        }
    }

    private void writeDocument(Message document) {
        if (FileForm.isList(document)) {
            FieldDescriptor items = Objects.requireNonNull(FileForm.items(document.getDescriptorForType()));
            levels = -1;
            writeField(items, document.getField(items));
            return;
        }
        FieldDescriptor content = FileForm.content(document.getDescriptorForType());
        Map<FieldDescriptor, Object> fields = new LinkedHashMap<>(fields(document));
        fields.keySet().removeIf(field -> FileForm.isName(field) || field.equals(content));
        out.beginObject();
        writeFields(document, fields);
        if (content != null) {
            levels = -1;
            writeWithoutName(content, document.getField(content));
        }
        out.endObject();
    }

    /** Writes the entries of a map or a Struct into the open object. */
    private void writeWithoutName(FieldDescriptor field, Object value) {
        if (value instanceof List<?> items) {
            writeMembers(field, entries(field, items, unknown -> {}));
            return;
        }
        plainJson((Message) value).getAsJsonObject().asMap().forEach((name, member) -> {
            out.name(name);
            out.value(member);
        });
    }

    private static JsonElement plainJson(Message known) {
        return PlainNumbers.of(Objects.requireNonNull(WellKnownType.of(known.getDescriptorForType()))
                .json(known));
    }

    void write(Message message) {
        int outer = depth;
        depth += outer > 0 ? 1 : 0;
        if (JsonTypes.isObject(message.getDescriptorForType())) {
            out.beginObject();
            writeFields(message, fields(message));
            out.endObject();
        } else {
            writeOwnForm(message);
        }
        depth = outer;
    }

    /** Writes all values of a list or map, or a single one. */
    void write(FieldDescriptor field, Object value) {
        if (!(value instanceof List<?> items)) {
            writeValue(field, value);
        } else if (field.isMapField()) {
            writeEntries(field, entries(field, items, unknown -> {}));
        } else {
            writeField(field, items);
        }
    }

    private void writeOwnForm(Message message) {
        Descriptor type = message.getDescriptorForType();
        WellKnownType<?> known = WellKnownType.of(type);
        if (known != null) {
            out.value(form.isNative() ? plainJson(message) : known.json(message));
        } else if (!isEmpty(message.getUnknownFields())) {
            out.value(OpaqueForm.of(message));
        } else if (JsonTypes.isAny(type)) {
            writeAny(Any.newBuilder()
                    .setTypeUrl((String) message.getField(type.findFieldByName("type_url")))
                    .setValue((ByteString) message.getField(type.findFieldByName("value")))
                    .build());
        } else {
            FieldDescriptor wrapped = type.findFieldByName("value");
            writeValue(wrapped, message.getField(wrapped));
        }
    }

    private static boolean isEmpty(UnknownFieldSet fields) {
        return fields.asMap().isEmpty();
    }

    /** Returns the fields to write, by number. */
    private Map<FieldDescriptor, Object> fields(Message message) {
        if (!form.isNative()) {
            return message.getAllFields();
        }
        Map<FieldDescriptor, Object> fields = new TreeMap<>(message.getAllFields());
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated() ? showsEmpty(field) : (!field.hasPresence() && !isKeyOfFirstDocument(field))) {
                fields.putIfAbsent(field, field.isRepeated() ? List.of() : field.getDefaultValue());
            }
        }
        return fields;
    }

    private static boolean isKeyOfFirstDocument(FieldDescriptor field) {
        return FileForm.isKey(field) && FileForm.nextDocuments(field.getContainingType()) != null;
    }

    private boolean showsEmpty(FieldDescriptor collection) {
        return form.isNative() && !isPlain(collection) && !(levels == 0 && isChild(collection));
    }

    private boolean isChild(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && form.holdsChildren().test(field);
    }

    private void writeFields(Message message, Map<FieldDescriptor, Object> fields) {
        int own = levels;
        ByteString unnamed = isEmpty(message.getUnknownFields())
                ? ByteString.EMPTY
                : message.getUnknownFields().toByteString();
        for (Map.Entry<FieldDescriptor, Object> entry : fields.entrySet()) {
            FieldDescriptor field = entry.getKey();
            levels = own > 0 && isChild(field) ? own - 1 : -1;
            if (field.isExtension()) {
                unnamed = unnamed.concat(encoded(message, field, entry.getValue()));
            } else if (field.isMapField()) {
                unnamed = unnamed.concat(writeMap(field, (List<?>) entry.getValue()));
            } else {
                writeName(field);
                writeField(field, entry.getValue());
            }
        }
        levels = own;
        if (form.isWhole()) {
            for (FieldDescriptor field : types.required(message.getDescriptorForType())) {
                if (!message.hasField(field)) {
                    writeName(field);
                    out.value(JsonNull.INSTANCE);
                }
            }
        }
        if (!unnamed.isEmpty() && !form.isNative()) {
            out.name(UNKNOWN);
            out.value(Scalars.json(unnamed));
        }
    }

    private boolean isPlain(FieldDescriptor field) {
        return (form.isWhole() || form.isNative()) && FileForm.hasPlainSpelling(field.getFile());
    }

    private boolean hasPlainNumbers(FieldDescriptor field) {
        return form.isNative() || isPlain(field);
    }

    private void writeName(FieldDescriptor field) {
        String name = field.toProto().hasJsonName() && isPlain(field) ? types.spelling(field) : field.getName();
        if (form.keepsLiterals() && NonStringLiterals.isSymbol(name)) {
            out.unquotedName(name);
        } else {
            out.name(name);
        }
    }

    private void writeField(FieldDescriptor field, Object value) {
        if (!field.isRepeated()) {
            writeValue(field, value);
            return;
        }
        out.beginArray();
        for (Object element : (List<?>) value) {
            writeValue(field, element);
        }
        out.endArray();
    }

    private void writeValue(FieldDescriptor field, Object value) {
        if (FreeJson.isTypeOf(field) && isPlain(field)) {
            out.value(plainJson((Message) value));
        } else if (value instanceof Message wrapper && keepsFraction(field, wrapper)) {
            FieldDescriptor wrapped = wrapper.getDescriptorForType().findFieldByName("value");
            out.value(PlainNumbers.withDecimals(Scalars.json(wrapped, wrapper.getField(wrapped)), 1));
        } else if (value instanceof Message wrapper && hasNumber(field, wrapper)) {
            FieldDescriptor wrapped = wrapper.getDescriptorForType().findFieldByName("value");
            writeNumber(wrapped, wrapper.getField(wrapped));
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            write((Message) value);
        } else if (value instanceof String text
                && form.keepsLiterals()
                && NonStringLiterals.isValidLiteral(text)
                && FileForm.isUnquoted(field)) {
            out.unquoted(text);
        } else if (value instanceof Number && !(value instanceof Integer) && hasPlainNumbers(field)) {
            writeNumber(field, value);
        } else {
            out.value(Scalars.json(field, value));
        }
    }

    private void writeNumber(FieldDescriptor field, Object number) {
        JsonElement json = Scalars.json(field, number);
        out.value(
                number instanceof Long
                        ? new JsonPrimitive(json.getAsBigInteger())
                        : number instanceof Integer ? json : PlainNumbers.of(json));
    }

    /** Returns whether a message wraps a number that its program expects without quotes. */
    private boolean hasNumber(FieldDescriptor field, Message value) {
        return form.keepsLiterals()
                && JsonTypes.isWrapper(field.getMessageType())
                && field.getMessageType().findFieldByName("value").getDefaultValue() instanceof Number
                && isPlain(field)
                && isEmpty(value.getUnknownFields());
    }

    /** A schema of files has a DoubleValue where they write 60.0, and a double where they write 60. */
    private boolean keepsFraction(FieldDescriptor field, Message value) {
        return field.getMessageType().getFullName().equals("google.protobuf.DoubleValue")
                && isPlain(field)
                && isEmpty(value.getUnknownFields());
    }

    /** Writes a map, and returns the encoded entries whose value is unknown to their enum. */
    private ByteString writeMap(FieldDescriptor map, List<?> entries) {
        List<ByteString> unknown = new ArrayList<>(0);
        Map<String, Object> known = entries(map, entries, unknown::add);
        if (!known.isEmpty() || showsEmpty(map)) {
            writeName(map);
            writeEntries(map, known);
        }
        return ByteString.copyFrom(unknown);
    }

    /** Returns the values of a map by their keys, and passes on the encoded entries whose value is unknown to their enum. */
    private static Map<String, Object> entries(FieldDescriptor map, List<?> entries, Consumer<ByteString> unknown) {
        FieldDescriptor key = map.getMessageType().findFieldByName("key");
        FieldDescriptor value = map.getMessageType().findFieldByName("value");
        Map<String, Object> known = new LinkedHashMap<>();
        for (Object each : entries) {
            Message entry = (Message) each;
            if (entry.getUnknownFields().hasField(value.getNumber())) {
                unknown.accept(encoded(map, entry, value));
            } else {
                known.put(Scalars.json(key, entry.getField(key)).getAsString(), entry.getField(value));
            }
        }
        return known;
    }

    private void writeEntries(FieldDescriptor map, Map<String, Object> entries) {
        out.beginObject();
        writeMembers(map, entries);
        out.endObject();
    }

    private void writeMembers(FieldDescriptor map, Map<String, Object> entries) {
        FieldDescriptor value = map.getMessageType().findFieldByName("value");
        boolean hasIntegerNames = hasPlainNumbers(map)
                && map.getMessageType().findFieldByName("key").getDefaultValue() instanceof Number;
        Consumer<String> names = hasIntegerNames ? out::unquotedName : out::name;
        entries.forEach((name, held) -> {
            names.accept(name);
            writeValue(value, held);
        });
    }

    /** Encodes an entry as it was: its value is among the unknown fields, and the message has a default in its place. */
    private static ByteString encoded(FieldDescriptor map, Message entry, FieldDescriptor value) {
        try {
            ByteString fields = UnknownFieldSet.newBuilder()
                    .mergeFrom(entry.toByteString())
                    .addField(value.getNumber(), entry.getUnknownFields().getField(value.getNumber()))
                    .build()
                    .toByteString();
            return UnknownFieldSet.newBuilder()
                    .addField(
                            map.getNumber(),
                            UnknownFieldSet.Field.newBuilder()
                                    .addLengthDelimited(fields)
                                    .build())
                    .build()
                    .toByteString();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a map entry that was just written", e);
        }
    }

    private static ByteString encoded(Message owner, FieldDescriptor field, Object value) {
        return owner.newBuilderForType().setField(field, value).buildPartial().toByteString();
    }

    /**
     * Writes an Any by its content. The outermost one is read back at once, and gets its bytes beside the content if these would
     * change.
     */
    private void writeAny(Any any) {
        if (any.equals(Any.getDefaultInstance())) {
            out.value(new JsonObject());
            return;
        }
        Message content = types.unpack(any.getTypeUrl(), any.getValue(), depth);
        if (content == null) {
            // An Any of an Any in the shorter form would be taken for the outer one.
            out.value(
                    any.getTypeUrl().equals(OpaqueForm.typeOf(JsonTypes.ANY))
                            ? OpaqueForm.of(any)
                            : OpaqueForm.of(any.getTypeUrl(), any.getValue()));
        } else if (depth > 0 || form.isNative()) {
            depth = Math.max(depth, 1);
            writeContent(any.getTypeUrl(), content);
        } else {
            TextOutput text = new TextOutput(false);
            MessageWriter within = new MessageWriter(types, text, JsonForm.STANDARD);
            within.depth = 1;
            within.writeContent(any.getTypeUrl(), content);
            JsonText written = new JsonText(text.toString());
            JsonObject json = written.parse().getAsJsonObject();
            if (!new MessageReader(types, written, false).reads(json, any)) {
                json.add(OpaqueForm.BYTES, Scalars.json(any.getValue()));
            }
            out.value(json);
        }
    }

    private void writeContent(String url, Message content) {
        out.beginObject();
        out.name(OpaqueForm.TYPE);
        out.value(new JsonPrimitive(url));
        if (JsonTypes.isObject(content.getDescriptorForType())) {
            writeFields(content, fields(content));
        } else {
            out.name("value");
            write(content);
        }
        out.endObject();
    }
}
