package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.Writer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Codec for messages as JSON. It follows protobuf's JSON mapping with proto field names, and has forms for what that mapping cannot
 * express, so that every message reads back with the same bytes:
 *
 * <ul>
 *   <li>{@code {"@type": …, "@base64": …}} is a value by its type and bytes: an invalid time, an Any whose type the schema does not have.
 *   <li>{@code "@unknown"} in a message has the encoded fields that the schema does not have.
 *   <li>{@code "@base64"} beside the fields of an Any has its exact bytes, if the fields alone would give others.
 * </ul>
 *
 * Thread-safe.
 */
public final class JsonCodec {

    private static final int SCHEMAS_MAX = 16;

    /** Returns the types of the schema that a message type belongs to. */
    private final Function<Descriptor, JsonTypes> types;

    /** Returns the full names of the secret fields in the schema that a message type belongs to. Only errors ask. */
    private final Function<Descriptor, Set<String>> secrets;

    private final JsonForm form;
    private final @Nullable Consumer<Alteration> altered;

    /**
     * Creates a codec for the messages of a schema.
     *
     * @param root the type of the tree's root; an Any can hold the types of its file, of all files that it imports, and protobuf's own
     */
    public JsonCodec(Descriptor root) {
        this(root, Map.of());
    }

    /**
     * Creates a codec for the messages of a schema with more types for an Any.
     *
     * @param root the type of the tree's root
     * @param others more types that an Any can hold, by their full names
     */
    public JsonCodec(Descriptor root, Map<String, Descriptor> others) {
        JsonTypes only = new JsonTypes(root, others);
        types = type -> only;
        secrets = type -> Set.of();
        form = JsonForm.STANDARD;
        altered = null;
    }

    private JsonCodec(
            Function<Descriptor, JsonTypes> types,
            Function<Descriptor, Set<String>> secrets,
            JsonForm form,
            @Nullable Consumer<Alteration> altered) {
        this.altered = altered;
        this.form = form;
        this.types = types;
        this.secrets = secrets;
    }

    /**
     * Returns this codec with errors that quote nothing which can be a secret.
     *
     * @param secretsOf returns the full names of the secret fields in the schema that a message type belongs to
     * @return the codec
     */
    public JsonCodec withSecrets(Function<Descriptor, Set<String>> secretsOf) {
        return new JsonCodec(types, secretsOf, form, altered);
    }

    /**
     * Returns a codec that tells where it reads a value which the native form would not give back, such as a null or a number for a text.
     *
     * @param listener hears of the fields with plain spelling
     * @return the codec
     */
    public JsonCodec noting(Consumer<Alteration> listener) {
        return new JsonCodec(types, secrets, form, listener);
    }

    /**
     * Returns a codec that writes a single node, with all its children, as other programs expect it; see docs/reference/native-form.md.
     *
     * @return the codec, which reads as this one does
     */
    public JsonCodec nativeForm() {
        return nativeForm(-1, field -> false);
    }

    /**
     * Returns the {@linkplain #nativeForm() native form} for a node that may lack children.
     *
     * @param levels the levels of children that were read; -1 for all
     * @param holdsChildren tells which message fields of a node are for its children
     * @return the codec
     */
    public JsonCodec nativeForm(int levels, Predicate<FieldDescriptor> holdsChildren) {
        return new JsonCodec(
                types, secrets, new JsonForm(JsonForm.Reader.NATIVE, false, true, levels, holdsChildren), altered);
    }

    /**
     * Returns a codec that writes the file of a node in a folder. It has the names, the spelling and the {@link FileForm} of the native
     * form, but adds no unset field and drops no unknown one.
     *
     * @return the codec, which reads as this one does
     */
    public JsonCodec folderForm() {
        return new JsonCodec(types, secrets, JsonForm.FOLDER, altered);
    }

    /**
     * Returns this codec with or without the {@link FileForm}.
     *
     * @param isFile false for one of several nodes, which needs its key, and for a value within a node
     * @return the codec
     */
    public JsonCodec asFile(boolean isFile) {
        return new JsonCodec(types, secrets, form.file(isFile), altered);
    }

    /**
     * Returns whether a schema has secret fields, so that an error must not quote input whose field is unknown.
     *
     * @param schemaType any type of the schema
     * @return true if it has some
     */
    public boolean hasSecrets(Descriptor schemaType) {
        return !secrets.apply(schemaType).isEmpty();
    }

    /**
     * Returns a codec for the messages of a tree whose commits have different schemas.
     *
     * @param <S> the class of a schema
     * @param schemaOf returns the schema that a message type belongs to
     * @param rootOf returns the type of the root in a schema
     * @param othersOf returns the further types that an Any can hold in a schema
     * @return the codec
     */
    public static <S> JsonCodec ofSchemas(
            Function<Descriptor, S> schemaOf,
            Function<S, Descriptor> rootOf,
            Function<S, Map<String, Descriptor>> othersOf) {
        Map<Descriptor, JsonTypes> byRoot = new ConcurrentHashMap<>();
        return new JsonCodec(
                (Descriptor type) -> {
                    S schema = schemaOf.apply(type);
                    if (byRoot.size() > SCHEMAS_MAX) {
                        byRoot.clear();
                    }
                    return byRoot.computeIfAbsent(
                            rootOf.apply(schema), root -> new JsonTypes(root, othersOf.apply(schema)));
                },
                type -> Set.of(),
                JsonForm.STANDARD,
                null);
    }

    /**
     * Writes a message on several lines, for people.
     *
     * @return the text, which {@link #read(String, Descriptor)} reads
     */
    public String pretty(Message message) {
        return text(message, true, false);
    }

    /**
     * Writes a message on one line.
     *
     * @return the text, which {@link #read(String, Descriptor)} reads
     */
    public String line(Message message) {
        return text(message, false, false);
    }

    /**
     * Returns the JSON of a message on one line, as a filter passes it on.
     *
     * @param message the message
     * @param filter returns a sink that writes to the given one
     * @return the text
     */
    public String line(Message message, UnaryOperator<JsonSink> filter) {
        TextOutput text = new TextOutput(false);
        write(message, false, filter.apply(text));
        return text.toString();
    }

    /**
     * Writes a message on several lines, with null for each required field that is unset.
     *
     * @return the text, which {@link #readWhole} reads
     */
    public String whole(Message message) {
        return text(message, true, true);
    }

    /**
     * Writes a message as {@link #pretty} or {@link #line} does, without keeping its text.
     *
     * @param message the message
     * @param pretty whether it gets several lines
     * @param out receives the text
     * @throws IOException if the writer fails, which can also be an {@link java.io.UncheckedIOException}
     */
    public void print(Message message, boolean pretty, Writer out) throws IOException {
        TextOutput text = new TextOutput(pretty, new TextParts(out));
        write(message, false, text);
        out.write(text.toString());
    }

    private String text(Message message, boolean pretty, boolean whole) {
        TextOutput text = new TextOutput(pretty);
        write(message, whole, text);
        return text.toString();
    }

    /**
     * Writes a message in another syntax than that of JSON.
     *
     * @param message the message
     * @param whole whether to write null for each required field that is unset, as {@link #whole} does
     * @param sink the writer of that syntax
     */
    public void write(Message message, boolean whole, JsonSink sink) {
        new MessageWriter(types.apply(message.getDescriptorForType()), sink, form.whole(whole)).writeOutermost(message);
    }

    /**
     * Writes the value of a field in any syntax.
     *
     * @param field the field
     * @param value as protobuf's reflection has it: all of a list or map, or one element
     * @param sink the writer of that syntax
     */
    public void write(FieldDescriptor field, Object value, JsonSink sink) {
        new MessageWriter(types.apply(field.getContainingType()), sink, form).write(field, value);
    }

    /**
     * Writes a message as a JSON element, to look up members or to make it part of other JSON.
     *
     * @return the element of {@link #line}
     */
    public JsonElement element(Message message) {
        return new JsonText(line(message)).parse();
    }

    /**
     * Writes the value of a field as a JSON element.
     *
     * @param field the field
     * @param value as protobuf's reflection has it: all of a list or map, or one element
     * @return the element
     */
    public JsonElement element(FieldDescriptor field, Object value) {
        if (!form.isNative() && !(value instanceof Message) && !(value instanceof List)) {
            return Scalars.json(field, value);
        }
        TextOutput text = new TextOutput(false);
        write(field, value, text);
        return new JsonText(text.toString()).parse();
    }

    /**
     * Returns the message in an Any, if this codec writes it by its fields.
     *
     * @param schemaType any type of the schema
     * @param url the type URL of the Any
     * @param bytes its value
     * @param depth the number of messages from the outermost Any to this one
     * @return the message; null if its type is not known, the bytes are not of that type, or it is nested too deeply
     */
    public @Nullable Message unpack(Descriptor schemaType, String url, ByteString bytes, int depth) {
        return types.apply(schemaType).unpack(url, bytes, depth);
    }

    /**
     * Returns whether the JSON of a type is an object of its fields. Times, wrappers, Struct and Any have forms of their own.
     *
     * @param type the type
     * @return true for an ordinary message
     */
    public static boolean hasFieldsAsMembers(Descriptor type) {
        return JsonTypes.isObject(type);
    }

    /** Returns whether a type is one like Int32Value, whose JSON is that of its one field. */
    public static boolean isWrapper(Descriptor type) {
        return JsonTypes.isWrapper(type);
    }

    /**
     * Reads a message. Required fields may be missing, as in a node of a tree.
     *
     * @param text the JSON
     * @param type the type of the message
     * @return the message
     * @throws InvalidJsonException where the text is not JSON, or does not fit the type
     */
    public Message read(String text, Descriptor type) {
        return read(new JsonText(text), type);
    }

    /**
     * Reads a message as {@link #read(String, Descriptor)} does, from a text in any syntax.
     *
     * @param source the text
     * @param type the type of the message
     * @return the message
     * @throws InvalidJsonException where the text does not follow its syntax, or does not fit the type
     */
    public Message read(JsonSource source, Descriptor type) {
        return read(source, type, type.getFullName(), false, (reader, json) -> reader.read(json, type));
    }

    /**
     * Reads a message that must have its required fields; null leaves one unset.
     *
     * @param text the JSON
     * @param type the type of the message
     * @return the message
     * @throws InvalidJsonException where the text is not JSON, or does not fit the type
     */
    public Message readWhole(String text, Descriptor type) {
        return readWhole(new JsonText(text), type);
    }

    /**
     * Reads a message as {@link #readWhole(String, Descriptor)} does, from a text in any syntax.
     *
     * @param source the text
     * @param type the type of the message
     * @return the message
     * @throws InvalidJsonException where the text does not follow its syntax, or does not fit the type
     */
    public Message readWhole(JsonSource source, Descriptor type) {
        return read(source, type, type.getFullName(), true, (reader, json) -> reader.read(json, type));
    }

    /**
     * Applies a JSON Merge Patch (RFC 7396). Fields have either of their names, also within an Any, and a member of a oneof displaces
     * the others.
     *
     * @param message the present values
     * @param patch the changes
     * @return the changed message
     * @throws InvalidJsonException where the patch does not follow its syntax, or does not fit the type
     */
    public Message patch(Message message, JsonSource patch) {
        Descriptor type = message.getDescriptorForType();
        return read(
                patch,
                type,
                type.getFullName(),
                false,
                (reader, changes) ->
                        reader.read(new MergePatch(types.apply(type)).apply(element(message), changes, type), type));
    }

    /**
     * Reads the value of one field.
     *
     * @param source the text
     * @param field the field that the value is for
     * @param isElement whether the value is one element of a list, or that of an entry of a map
     * @return the value as protobuf's reflection has it; null if the JSON is a null that clears the field
     * @throws InvalidJsonException where the text does not follow its syntax, or does not fit the field
     */
    public @Nullable Object readValue(JsonSource source, FieldDescriptor field, boolean isElement) {
        return read(source, field.getContainingType(), field.getFullName(), false, (reader, json) -> {
                    try {
                        return Optional.ofNullable(reader.read(json, field, isElement));
                    } catch (UnfitJsonException e) {
                        throw e.of(field);
                    }
                })
                .orElse(null);
    }

    /**
     * Writes a part of a message on several lines, for people.
     *
     * @param value the value
     * @return its text on several lines, as {@link #pretty(Message)} writes it
     */
    public static String pretty(JsonElement value) {
        TextOutput text = new TextOutput(!value.equals(new JsonObject()) && !value.equals(new JsonArray()));
        text.value(value);
        return text.toString();
    }

    /**
     * Returns the types that an Any can hold.
     *
     * @param schemaType any type of the schema
     * @return the types, in no order
     */
    public Collection<Descriptor> anyTypes(Descriptor schemaType) {
        return types.apply(schemaType).all();
    }

    /**
     * Parses a text without reading it as a message.
     *
     * @param source the text
     * @param schemaType any type of the schema that the text is meant for
     * @return the value
     * @throws InvalidJsonException where the text does not follow its syntax
     */
    public JsonElement parse(JsonSource source, Descriptor schemaType) {
        try {
            return source.parse();
        } catch (InvalidJsonException e) {
            throw hasSecrets(schemaType) ? e.unquoted() : e;
        }
    }

    private <T> T read(
            JsonSource source,
            Descriptor type,
            String name,
            boolean whole,
            BiFunction<MessageReader, JsonElement, T> read) {
        JsonElement element = parse(source, type);
        try {
            return read.apply(new MessageReader(types.apply(type), source, whole).noting(altered, element), element);
        } catch (UnfitJsonException e) {
            UnfitJsonException inText = e.below(source.place());
            InvalidJsonException fault = InvalidJsonException.of(inText, source.positionOf(inText.place()), name);
            throw inText.mayQuote(secrets.apply(type)) ? fault.unquoted() : fault;
        }
    }

    /**
     * Returns the field that a member of a JSON object stands for, by its proto name or else by its JSON name.
     *
     * @param type the type of the message
     * @param member the name of the member
     * @return the field; null if the type does not have it
     */
    public @Nullable FieldDescriptor field(Descriptor type, String member) {
        return types.apply(type).field(type, member);
    }
}
