package io.revtree.service.text;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.yaml.YamlWriter;
import org.jspecify.annotations.Nullable;

/** Converts messages between protobuf and the JSON that commands read and print. Immutable. */
public final class Json {

    private final JsonCodec codec;

    /** Creates a converter for the messages that a codec knows. */
    public Json(JsonCodec codec) {
        this.codec = codec;
    }

    /** Returns a message on several lines, for people to read. */
    public String pretty(Message message, Format format) {
        return format == Format.YAML ? yaml(message, false) : codec.pretty(message);
    }

    /** Returns a message on several lines, for {@link #parseWhole} to read. */
    public String whole(Message message, Format format) {
        return format == Format.YAML ? yaml(message, true) : codec.whole(message);
    }

    private String yaml(Message message, boolean whole) {
        YamlWriter yaml = new YamlWriter();
        codec.write(message, whole, yaml);
        return yaml.toString();
    }

    /** Returns a part of a message as YAML. */
    public static String yaml(JsonElement value) {
        YamlWriter yaml = new YamlWriter();
        yaml.value(value);
        return yaml.toString();
    }

    /** Returns this converter {@linkplain JsonCodec#asFile with or without the form of a file}. */
    public Json asFile(boolean isFile) {
        return new Json(codec.asFile(isFile));
    }

    /** Returns a message as one element of a YAML list, spelled as by {@link #whole} or by {@link #pretty}. */
    public String yamlElement(Message message, boolean whole) {
        YamlWriter yaml = new YamlWriter();
        yaml.beginArray();
        codec.write(message, whole, yaml);
        yaml.endArray();
        return yaml.toString();
    }

    /** Returns a message as JSON on one line. */
    public String line(Message message) {
        return codec.line(message);
    }

    /**
     * Reads a message.
     *
     * @param name the name of the source, for error messages
     * @throws InputException if the text is not JSON of this type; its message names the line and the field
     */
    public Message parse(JsonSource text, Descriptor type, String name) {
        try {
            return codec.read(text, type);
        } catch (InvalidJsonException e) {
            throw new InputException(name + ", " + e.getMessage(), e);
        }
    }

    /** Reads a message as {@link #parse} does. All required fields must be set. */
    public Message parseWhole(JsonSource text, Descriptor type, String name) {
        try {
            return codec.readWhole(text, type);
        } catch (InvalidJsonException e) {
            throw new InputException(name + ", " + e.getMessage(), e);
        }
    }

    /** Parses a text that is meant for messages of a type. */
    public JsonElement element(JsonSource text, Descriptor type) {
        return codec.parse(text, type);
    }

    /** Returns the field with a proto name or JSON name, or null if there is none. */
    public @Nullable FieldDescriptor field(Descriptor type, String name) {
        return codec.field(type, name);
    }
}
