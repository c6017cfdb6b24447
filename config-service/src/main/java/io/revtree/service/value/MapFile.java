package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The text of a file that is a map, seen as a node with that map in its {@linkplain FileForm#content field}. Errors have their positions
 * in the file.
 */
public final class MapFile implements JsonSource {
    private final JsonSource text;
    private final String field;
    private final JsonObject node = new JsonObject();

    private MapFile(JsonSource text, String field, JsonObject entries) {
        this.text = text;
        this.field = field;
        node.add(field, entries);
    }

    /** Returns the text of one node with fields at its top, which is the given text unless that is a map. */
    public static JsonSource asNode(JsonSource text, Descriptor type) {
        FieldDescriptor content = FileForm.content(type);
        return content != null && parsed(text) instanceof JsonObject members && isMap(members, content)
                ? new MapFile(text, content.getName(), members)
                : text;
    }

    static JsonElement parsed(JsonSource text) {
        try {
            return text.parse();
        } catch (InvalidJsonException e) {
            throw e.unquoted(); // the text can have secrets
        }
    }

    /** Returns whether the names at the top of a text are those of entries. A node may also be written with its fields, as in a list. */
    public static boolean isMap(JsonObject members, FieldDescriptor content) {
        Set<String> fields = new HashSet<>(Set.of("@unknown"));
        content.getContainingType()
                .getFields()
                .forEach(each -> fields.addAll(List.of(each.getName(), each.getJsonName())));
        return !members.has(content.getName()) && !fields.containsAll(members.keySet());
    }

    /** Returns whether a node reads back equal from a file with only its map, given the fields that the name of that file tells. */
    public static boolean holds(Message node, List<String> key, JsonCodec codec) {
        FieldDescriptor content = FileForm.content(node.getDescriptorForType());
        return content != null
                && node.getUnknownFields().asMap().isEmpty()
                && node.getAllFields().keySet().stream()
                        .allMatch(field ->
                                field.equals(content) || (FileForm.isName(field) && key.contains(field.getName())))
                && codec.asFile(true).element(node) instanceof JsonObject members
                && !members.has("$schema")
                && isMap(members, content);
    }

    @Override
    public JsonElement parse() {
        return node;
    }

    @Override
    public TextPosition positionOf(String place) {
        String map = "$." + field;
        return text.positionOf(place.startsWith(map) ? "$" + place.substring(map.length()) : "$");
    }

    @Override
    public ValuePositions positions() {
        ValuePositions entries = text.positions();
        return new ValuePositions(entries.position(), Map.of(field, entries), List.of());
    }

    @Override
    public JsonElement key(JsonObject object, String name) {
        return text.key(object, name);
    }
}
