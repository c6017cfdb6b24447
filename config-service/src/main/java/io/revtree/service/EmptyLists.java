package io.revtree.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.request.Patch;
import io.revtree.service.request.WriteInput;
import io.revtree.service.value.SourceMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The lists and maps that one write leaves empty, in the fields that take part in inheritance. Protobuf cannot tell an empty list from an
 * absent one, so the service finds them in patches and changes, and a front end in the texts that it has parsed. Not thread-safe.
 */
public final class EmptyLists {

    /** The greatest number of lists of one write whose layers are looked up. */
    public static final int PLACES_MAX = 1_000;

    /** The way in which an author has left a list without elements. */
    private enum Intent {
        /** By {@code []} or <code>{}</code>, or by removing the last element. */
        EMPTY,
        /** By {@code null}, which asks for the inherited list and needs no advice. */
        INHERIT
    }

    /** The encoded size of the largest text that is searched, since the search holds all its values in memory. */
    private static final int TEXT_BYTES_MAX = 2 << 20;

    private final Schema schema;

    /** The cached answers of {@link Bridge#isPaired}, by the full name of the field. */
    private final Map<String, Boolean> paired = new HashMap<>();

    /** The fields by the paths of their nodes. The first intent for a field stays, so patches are added before changes. */
    private final Map<String, Map<String, Intent>> found = new LinkedHashMap<>();

    public EmptyLists(Schema schema) {
        this.schema = schema;
    }

    /** Returns the lists that some texts spell as empty. The texts are only read if the schema has inheritance. */
    public static List<WriteInput.EmptyList> inTexts(Stream<SourceMap> texts, Schema schema) {
        if (schema.layers().isEmpty()) {
            return List.of();
        }
        EmptyLists lists = new EmptyLists(schema);
        texts.forEach(lists::addText);
        return lists.places();
    }

    /** Returns the lists that are meant to be empty. */
    public List<WriteInput.EmptyList> places() {
        return found.entrySet().stream()
                .flatMap(node -> node.getValue().entrySet().stream()
                        .filter(field -> field.getValue() == Intent.EMPTY)
                        .map(field -> new WriteInput.EmptyList(node.getKey(), field.getKey())))
                .limit(PLACES_MAX)
                .toList();
    }

    /** Adds the lists that a change takes the last element from. */
    public void addChange(ConfigChange change) {
        Message before = change.before();
        Message after = change.after();
        if (change.kind() == ChangeKind.UPDATE && before != null && after != null) {
            lostLists(before, after)
                    .forEach(field -> add(change.path(), after.getDescriptorForType(), field, Intent.EMPTY));
        }
    }

    private static List<String> lostLists(Message before, Message after) {
        List<String> lost = new ArrayList<>();
        before.getAllFields().forEach((field, value) -> {
            if (field.isRepeated() && after.getRepeatedFieldCount(field) == 0) {
                lost.add(field.getName());
            } else if (FieldValues.hasFields(field) && after.hasField(field)) {
                lostLists((Message) value, (Message) after.getField(field))
                        .forEach(inner -> lost.add(field.getName() + "." + inner));
            }
        });
        return lost;
    }

    /** Adds the lists that a patch spells as empty. The paths of its nodes are asked for only if there are some. */
    public void addPatch(Patch patch, Descriptor type, Supplier<List<String>> paths) {
        Map<String, Intent> fields = new LinkedHashMap<>();
        asJson(patch).forEach(json -> fields.putAll(emptyIn(type, json)));
        if (!fields.isEmpty()) {
            paths.get().forEach(path -> fields.forEach((field, intent) -> add(path, type, field, intent)));
        }
    }

    /** Returns the parts of a patch that can spell an empty list, each as the JSON of a node. */
    private static Stream<JsonElement> asJson(Patch patch) {
        return switch (patch) {
            case Patch.Merge merge -> Stream.of(merge.changes().parse());
            case Patch.Value one -> {
                JsonSource value = one.value();
                yield Stream.of(nested(one.field().toString(), value == null ? JsonNull.INSTANCE : value.parse()));
            }
            case Patch.Assigned assigned ->
                assigned.assignments().stream()
                        .map(each -> each.split("=", 2))
                        .filter(parts -> parts[1].matches("null|\\[\\s*]|\\{\\s*}"))
                        .map(parts ->
                                nested(parts[0], JsonSource.ofJson(parts[1]).parse()));
            case Patch.Fields _, Patch.Leaves _ -> Stream.empty();
        };
    }

    private static JsonObject nested(String field, JsonElement value) {
        String[] parts = field.split("\\.", 2);
        JsonObject object = new JsonObject();
        object.add(parts[0], parts.length == 1 ? value : nested(parts[1], value));
        return object;
    }

    /** Adds the lists that a parsed text spells as empty, unless it is too large, or an older schema of the branch lacks its place. */
    private void addText(SourceMap text) {
        PathDeclaration declared = PathDeclaration.find(schema, text.path());
        if (declared != null
                && !text.nodes().isEmpty()
                && text.nodes().stream().mapToLong(Message::getSerializedSize).sum() <= TEXT_BYTES_MAX) {
            addNodes(
                    text.path(),
                    declared,
                    TypedPath.of(schema.root(), text.path()).isContainer(),
                    text.nodes(),
                    text.text().parse());
        }
    }

    /** Walks down messages and the JSON that they were read from, side by side. */
    private void addNodes(
            ConfigPath place, PathDeclaration declared, boolean isContainer, List<?> nodes, JsonElement json) {
        List<JsonElement> items = json instanceof JsonArray list ? list.asList() : List.of(json);
        for (int i = 0; i < nodes.size() && nodes.size() == items.size(); i++) {
            Message node = (Message) nodes.get(i);
            Descriptor type = node.getDescriptorForType();
            JsonElement item = items.get(i);
            ConfigPath path = isContainer ? place.with(declared.keyOf(node, i, declared.name())) : place;
            emptyIn(type, item).forEach((field, intent) -> {
                if (intent == Intent.EMPTY && declared.child(firstName(field)) == null) {
                    add(path.toString(), type, field, intent);
                }
            });
            node.getAllFields().forEach((field, value) -> {
                PathDeclaration child = declared.child(field.getName());
                JsonElement member = member(item, field);
                if (child != null && member != null) {
                    addNodes(
                            path.field(field.getName()),
                            child,
                            field.isRepeated(),
                            value instanceof List<?> list ? list : List.of(value),
                            member);
                }
            });
        }
    }

    /** Returns the lists and maps without elements in the JSON of a message, by their field paths. */
    private static Map<String, Intent> emptyIn(Descriptor type, JsonElement json) {
        Map<String, Intent> empty = new LinkedHashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            JsonElement value = member(json, field);
            if (value == null) {
                continue;
            }
            if (FieldValues.hasFields(field)) {
                emptyIn(field.getMessageType(), value)
                        .forEach((inner, intent) -> empty.put(field.getName() + "." + inner, intent));
            } else if (field.isRepeated() && value.isJsonNull()) {
                empty.put(field.getName(), Intent.INHERIT);
            } else if (field.isRepeated() && (value.equals(new JsonArray()) || value.equals(new JsonObject()))) {
                empty.put(field.getName(), Intent.EMPTY);
            }
        }
        return empty;
    }

    private static @Nullable JsonElement member(JsonElement json, FieldDescriptor field) {
        return json instanceof JsonObject object
                ? object.get(object.has(field.getName()) ? field.getName() : field.getJsonName())
                : null;
    }

    private void add(String path, Descriptor type, String field, Intent intent) {
        boolean inherits = paired.computeIfAbsent(
                type.getFullName() + "." + firstName(field), name -> Bridge.isPaired(schema, name));
        if (inherits && found.size() < PLACES_MAX) {
            found.computeIfAbsent(path, _ -> new LinkedHashMap<>()).putIfAbsent(field, intent);
        }
    }

    private static String firstName(String fieldPath) {
        return fieldPath.split("\\.", 2)[0];
    }
}
