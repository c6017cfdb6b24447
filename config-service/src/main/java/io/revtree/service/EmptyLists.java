package io.revtree.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.NodeNotFoundException;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.SourceMap;
import io.revtree.store.StoreException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The warnings about empty lists and maps that a write puts over inherited values. Protobuf cannot tell an empty list from an absent one,
 * so the service finds them in patches and changes, and a front end in the texts that it has parsed. For one write.
 */
public final class EmptyLists {

    /** The greatest number of nodes whose layers are looked up. */
    public static final int NODES_MAX = 1_000;

    public static final int WARNINGS_MAX = 10;

    /** The encoded size of the largest text that is searched, since the search holds all its values in memory. */
    private static final int TEXT_BYTES_MAX = 2 << 20;

    private final Schema schema;
    private final Map<String, List<String>> layers;
    private final Map<String, Boolean> paired = new HashMap<>();

    /** The fields by the paths of their nodes, with false for those that the author has cleared by null in order to inherit. */
    private final Map<String, Map<String, Boolean>> emptied = new LinkedHashMap<>();

    public EmptyLists(Schema schema) {
        this.schema = schema;
        this.layers = schema.layers();
    }

    /** Returns an outcome with the warnings for the texts of its write. */
    public static Outcome ofTexts(Stream<SourceMap> texts, Outcome outcome, TreeService tree, TreeState before) {
        return new EmptyLists(before.schema()).warn(outcome, before, tree::at, lists -> texts.forEach(lists::addText));
    }

    /**
     * Returns an outcome with the warnings for the lists that a search adds. A dry run is judged by the layers before it.
     *
     * @param states returns the state of a commit
     */
    public Outcome warn(
            Outcome outcome, TreeState before, Function<String, TreeState> states, Consumer<EmptyLists> search) {
        if (layers.isEmpty()) {
            return outcome;
        }
        try {
            search.accept(this);
            Commit made = outcome.commit();
            TreeState state = made == null || emptied.isEmpty()
                    ? before
                    : states.apply(made.id().toString());
            return outcome.warning(emptied.entrySet().stream()
                    .flatMap(node -> warnings(state, node.getKey(), node.getValue()))
                    .limit(WARNINGS_MAX)
                    .toList());
        } catch (ConfigException | StoreException e) {
            return outcome; // a commit that has landed must not appear to fail
        }
    }

    private Stream<String> warnings(TreeState state, String path, Map<String, Boolean> fields) {
        return fields.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .flatMap(
                        field -> effect(state, path, field).stream()
                                .map(
                                        effect -> path + " " + field + ": an empty list or map cannot override, so "
                                                + effect
                                                + "; to allow that, give the field the type google.protobuf.ListValue, or Struct for a map"));
    }

    private Optional<String> effect(TreeState state, String path, String field) {
        Descriptor type = state.place(path).type();
        Optional<String> own = Optional.empty();
        if (layers.containsKey(type.getFullName())) {
            Heritage heritage = heritage(state, path);
            own = (heritage == null
                            ? Optional.of("its layers")
                            : givers(heritage, field).findFirst())
                    .map(layer -> "the node inherits the values of " + layer);
        }
        return own.isPresent() || !canOverride(state, path)
                ? own
                : weakerGiver(state, path, field).map(layer -> "its heirs inherit the values of " + layer);
    }

    /** Returns whether a node can be a layer that comes after others. */
    static boolean canOverride(TreeState state, String path) {
        return Bridge.isLayer(state.schema(), state.place(path).type())
                && state.schema().layers().values().stream()
                        .noneMatch(named -> named.get(0).equals(path));
    }

    /** The first heirs of a layer stand for all. One without heirs may get some. */
    private static Optional<String> weakerGiver(TreeState state, String layer, String field) {
        Heirs heirs = state.heirs(layer);
        return heirs == null
                ? Optional.of("weaker layers")
                : heirs.all().paths().stream()
                        .flatMap(heir -> Stream.ofNullable(heritage(state, heir)))
                        .flatMap(heritage -> givers(heritage, field)
                                .filter(giver -> heritage.layers().indexOf(giver)
                                        < heritage.layers().indexOf(layer)))
                        .findFirst();
    }

    private static Stream<String> givers(Heritage heritage, String field) {
        return heritage.values().stream()
                .filter(value -> FieldPath.parse(value.field()).startsWith(FieldPath.parse(field)))
                .map(Heritage.Offered::layer);
    }

    /** Returns null if the layers are unknown: they are hidden, or a dry run adds the node. */
    public static @Nullable Heritage heritage(TreeState state, String path) {
        try {
            return state.heritage(path);
        } catch (RequestException | NodeNotFoundException e) {
            return null;
        }
    }

    /** Adds the lists that a change takes the last element from. */
    public void addChange(ConfigChange change) {
        Message before = change.before();
        Message after = change.after();
        if (change.kind() == ChangeKind.UPDATE && before != null && after != null) {
            lostLists(before, after, "", field -> add(change.path(), after.getDescriptorForType(), field, true));
        }
    }

    private static void lostLists(Message before, Message after, String prefix, Consumer<String> found) {
        before.getAllFields().forEach((field, value) -> {
            if (field.isRepeated() && after.getRepeatedFieldCount(field) == 0) {
                found.accept(prefix + field.getName());
            } else if (FieldValues.hasFields(field) && after.hasField(field)) {
                lostLists((Message) value, (Message) after.getField(field), prefix + field.getName() + ".", found);
            }
        });
    }

    /** Adds the lists that a patch spells as empty. The paths of its nodes are asked for only if there are some. */
    public void addPatch(Patch patch, Descriptor type, Supplier<List<String>> paths) {
        Map<String, Boolean> fields = new LinkedHashMap<>();
        if (patch instanceof Patch.Merge merge) {
            spelled(type, merge.changes().parse(), "", fields::put);
        } else if (patch instanceof Patch.Value one) {
            JsonSource value = one.value();
            spelled(
                    type,
                    nested(one.field().toString(), value == null ? JsonNull.INSTANCE : value.parse()),
                    "",
                    fields::put);
        } else if (patch instanceof Patch.Assigned assigned) {
            assigned.assignments().stream()
                    .map(each -> each.split("=", 2))
                    .filter(parts -> parts[1].matches("null|\\[\\s*]|\\{\\s*}"))
                    .forEach(parts -> spelled(
                            type, nested(parts[0], JsonSource.ofJson(parts[1]).parse()), "", fields::put));
        }
        if (!fields.isEmpty()) {
            paths.get().forEach(path -> fields.forEach((field, isEmpty) -> add(path, type, field, isEmpty)));
        }
    }

    private static JsonObject nested(String field, JsonElement value) {
        String[] parts = field.split("\\.", 2);
        JsonObject object = new JsonObject();
        object.add(parts[0], parts.length == 1 ? value : nested(parts[1], value));
        return object;
    }

    private void addText(SourceMap text) {
        if (!text.nodes().isEmpty()
                && text.nodes().stream().mapToLong(Message::getSerializedSize).sum() <= TEXT_BYTES_MAX) {
            addNodes(
                    text.path(),
                    PathDeclaration.of(schema, text.path()),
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
            spelled(type, item, "", (field, isEmpty) -> {
                if (isEmpty && declared.child(field.split("\\.", 2)[0]) == null) {
                    add(path.toString(), type, field, true);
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

    /** Passes on the lists and maps without elements in the JSON of a message, with false for null. */
    private static void spelled(Descriptor type, JsonElement json, String prefix, BiConsumer<String, Boolean> found) {
        for (FieldDescriptor field : type.getFields()) {
            JsonElement value = member(json, field);
            if (value != null && FieldValues.hasFields(field)) {
                spelled(field.getMessageType(), value, prefix + field.getName() + ".", found);
            } else if (value != null
                    && field.isRepeated()
                    && (value.isJsonNull() || value.equals(new JsonArray()) || value.equals(new JsonObject()))) {
                found.accept(prefix + field.getName(), !value.isJsonNull());
            }
        }
    }

    private static @Nullable JsonElement member(JsonElement json, FieldDescriptor field) {
        return json instanceof JsonObject object
                ? object.get(object.has(field.getName()) ? field.getName() : field.getJsonName())
                : null;
    }

    private void add(String path, Descriptor type, String field, boolean isEmpty) {
        if (paired.computeIfAbsent(
                        type.getFullName() + "." + field.split("\\.", 2)[0], name -> Bridge.isPaired(schema, name))
                && emptied.size() < NODES_MAX) {
            emptied.computeIfAbsent(path, unused -> new LinkedHashMap<>()).putIfAbsent(field, isEmpty);
        }
    }
}
