package io.revtree.cli;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.json.ChangeLines;
import io.revtree.json.FieldValues;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonCodec;
import io.revtree.json.JsonSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts messages and single fields between protobuf and the JSON that commands read and print. Immutable. */
final class Json {

    private final JsonCodec codec;

    /** Creates a converter for a tree whose root node has the given type. */
    Json(Descriptor root) {
        this(root, Map.of());
    }

    /** Creates a converter for a root type and for further types that an Any can hold, keyed by full name. */
    Json(Descriptor root, Map<String, Descriptor> others) {
        codec = new JsonCodec(root, others);
    }

    /** Creates a converter for the messages of all commits of a tree. */
    Json(ConfigRoot root) {
        codec = JsonCodec.ofSchemas(root::schemaOf, Schema::root, Schema::anyTypes);
    }

    /** Returns a message as JSON on several lines, for people to read. */
    String pretty(Message message) {
        return codec.pretty(message);
    }

    /** Returns a message as JSON on several lines, for {@link #parseWhole} to read. */
    String whole(Message message) {
        return codec.whole(message);
    }

    /** Returns a message as {@link #pretty(Message)} does, in a format that the user chose. */
    String pretty(Message message, Format format) {
        return format == Format.YAML ? yaml(message, false) : codec.pretty(message);
    }

    /** Returns a message as {@link #whole(Message)} does, in a format that the user chose. */
    String whole(Message message, Format format) {
        return format == Format.YAML ? yaml(message, true) : codec.whole(message);
    }

    private String yaml(Message message, boolean whole) {
        YamlWriter yaml = new YamlWriter();
        codec.write(message, whole, yaml);
        return yaml.toString();
    }

    /** Returns a message as one element of a YAML list. */
    String yamlElement(Message message) {
        YamlWriter yaml = new YamlWriter();
        yaml.beginArray();
        codec.write(message, false, yaml);
        yaml.endArray();
        return yaml.toString();
    }

    /** Returns a message as JSON on one line. */
    String line(Message message) {
        return codec.line(message);
    }

    /** Returns a message as an element to put into other JSON. */
    JsonElement element(Message message) {
        return codec.element(message);
    }

    /** Returns the value of a field on one line, as {@link FieldValues#value} does. */
    String value(@Nullable Message message, String fieldPath) {
        return new FieldValues(codec).value(message, fieldPath);
    }

    /** Returns a printer of changes. */
    ChangeLines changeLines(Output out) {
        return new ChangeLines(codec, out.style(), out::line);
    }

    /**
     * Reads a message.
     *
     * @param name the name of the source, for error messages
     * @throws CommandFault if the text is not JSON of this type; its message names the line and the field
     */
    Message parse(String text, Descriptor type, String name) {
        return parse(JsonSource.ofJson(text), type, name);
    }

    /** Reads a message as {@link #parse(String, Descriptor, String)} does, from a text in any format. */
    Message parse(JsonSource text, Descriptor type, String name) {
        try {
            return codec.read(text, type);
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ", " + e.getMessage(), e);
        }
    }

    /** Reads a message as {@link #parse(String, Descriptor, String)} does. All required fields must be set. */
    Message parseWhole(String text, Descriptor type, String name) {
        return parseWhole(JsonSource.ofJson(text), type, name);
    }

    /** Reads a message as {@link #parseWhole(String, Descriptor, String)} does, from a text in any format. */
    Message parseWhole(JsonSource text, Descriptor type, String name) {
        try {
            return codec.readWhole(text, type);
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ", " + e.getMessage(), e);
        }
    }

    /**
     * Reads a message from values that the user gave one by one.
     *
     * @throws CommandFault if a value does not fit; its message names the field, and nothing of the JSON around it
     */
    Message parse(JsonObject values, Descriptor type) {
        try {
            return codec.read(values.toString(), type);
        } catch (InvalidJsonException e) {
            throw new CommandFault(e.place().replaceFirst("^\\$\\.?", "") + ": " + e.problem(), e);
        }
    }

    /**
     * Reads the JSON value of one field, to put it into the JSON of a message.
     *
     * @param path the field as the user wrote it, for error messages
     */
    JsonElement parse(String text, FieldDescriptor field, String path) {
        try {
            return codec.read(text, field);
        } catch (InvalidJsonException e) {
            throw new CommandFault(path + e.place().replaceFirst("^\\$", "") + ": " + e.problem(), e);
        }
    }

    /** Returns the field with a proto name or JSON name, or null if there is none. */
    @Nullable
    FieldDescriptor field(Descriptor type, String name) {
        return codec.field(type, name);
    }
}
