package io.revtree.service.folder;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.util.align.CommonSubsequence;
import io.revtree.service.value.ParsedValue;
import io.revtree.service.yaml.YamlHints;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The translation of a node into the spelling of its existing file: the file's names of fields, order of children and unchanged values. It
 * compares value by value, so that the file need not fit the schema as a whole, as after a migration.
 */
final class FileTarget {
    /** A field that reads any free JSON as its element. */
    private static final FieldDescriptor FREE = ListValue.getDescriptor().findFieldByName("values");

    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,14}");

    /** The ways to recognize an element without a key: by its value, its first member, which is often a name, or its position. */
    private static final List<Function<JsonElement, Object>> IDENTITIES = List.of(
            value -> value,
            value -> value instanceof JsonObject object
                    ? object.entrySet().stream().limit(1).toList()
                    : value,
            value -> "");

    private final JsonCodec codec;
    private final YamlHints hints;

    /**
     * @param codec the writer of new files
     * @param hints gets the hints for the editor
     */
    FileTarget(JsonCodec codec, YamlHints hints) {
        this.codec = codec.asFile(false);
        this.hints = hints;
    }

    /**
     * Returns the value that a document of a file is to have.
     *
     * @param isFirst whether the document is the node itself, whose key the name of the file has
     * @param stays tells the members that stay though they are not fields
     */
    JsonElement of(Level level, boolean isFirst, JsonSource source, Message document, Predicate<String> stays) {
        Descriptor type = level.declared.type();
        JsonElement old = source.parse();
        noteNames(source, old);
        if (!(json(document) instanceof JsonObject wanted)) {
            return old;
        }
        FieldDescriptor items = FileForm.items(type);
        if (items != null && old.isJsonArray() && FileForm.hasAtMost(document, items)) {
            return value(old, Objects.requireNonNullElse(member(wanted, items), new JsonArray()), items, false, null);
        }
        if (!(old instanceof JsonObject file)
                || (FileForm.isList(document)
                        && !file.has(Objects.requireNonNull(items).getName()))) {
            return ValueBuilder.of(hints, sink -> codec.asFile(true).write(document, true, sink));
        }
        FieldDescriptor content = FileForm.content(type);
        if (content != null && FileForm.hasAtMost(document, content) && !file.has(content.getName())) {
            JsonElement entries = Objects.requireNonNullElse(member(wanted, content), new JsonObject());
            return keeping(
                    value(file, entries, content, false, null).getAsJsonObject(),
                    file,
                    NodeParser.EDITOR_SCHEMA::equals);
        }
        level.keyFields().stream()
                .filter(key -> isFirst && member(file, key) == null)
                .forEach(key -> List.of(key.getName(), key.getJsonName()).forEach(wanted::remove));
        return keeping(
                message(file, wanted, type, level.declared),
                file,
                name -> codec.field(type, name) == null && stays.test(name));
    }

    private static JsonObject keeping(JsonObject value, JsonObject file, Predicate<String> stays) {
        List.copyOf(file.keySet()).stream().filter(stays).forEach(name -> value.add(name, file.get(name)));
        return value;
    }

    /** Notes the integers that are names without quotes, for the aliases that must be written out. */
    private void noteNames(JsonSource source, JsonElement old) {
        if (old instanceof JsonObject object) {
            object.asMap().forEach((name, member) -> {
                if (INTEGER.matcher(name).matches()
                        && source.key(object, name).getAsJsonPrimitive().isNumber()) {
                    hints.unquote(object, name);
                }
                noteNames(source, member);
            });
        } else if (old instanceof JsonArray list) {
            list.forEach(element -> noteNames(source, element));
        }
    }

    /** Returns the new positions of a file's old documents; less than 0 for a removed one. */
    static int[] places(JsonCodec codec, List<Message> old, List<Message> wanted) {
        Function<Message, JsonElement> json =
                document -> ValueBuilder.of(new YamlHints(), sink -> codec.write(document, true, sink));
        return aligned(
                old.stream().map(json).toList(), wanted.stream().map(json).toList(), 0);
    }

    private JsonElement json(Message message) {
        return ValueBuilder.of(hints, sink -> codec.write(message, true, sink));
    }

    private JsonElement json(FieldDescriptor field, Object value) {
        return ValueBuilder.of(hints, sink -> codec.write(field, value, sink));
    }

    /** Adds a member to the edited form of a wanted object. */
    private void add(JsonObject result, String name, JsonElement value, JsonObject wanted) {
        result.add(name, value);
        if (hints.isUnquoted(wanted, name)) {
            hints.unquote(result, name);
        }
    }

    private JsonObject message(JsonObject old, JsonObject wanted, Descriptor type, @Nullable PathDeclaration node) {
        JsonObject result = new JsonObject();
        Map<String, String> spellings = new HashMap<>();
        old.keySet().forEach(name -> {
            FieldDescriptor field = codec.field(type, name);
            spellings.put(field == null ? name : field.getName(), name);
        });
        wanted.asMap().forEach((name, value) -> {
            FieldDescriptor field = codec.field(type, name);
            String protoName = field == null ? name : field.getName();
            String spelled = Objects.requireNonNullElse(spellings.remove(protoName), name);
            PathDeclaration child = node == null ? null : node.child(protoName);
            add(
                    result,
                    spelled,
                    value(old.get(spelled), value, field == null ? FREE : field, field == null, child),
                    wanted);
        });
        spellings.forEach((name, spelled) -> {
            FieldDescriptor field = type.findFieldByName(name);
            JsonElement unset = field == null ? null : unset(old.get(spelled), field);
            if (unset != null) {
                result.add(spelled, unset);
            }
        });
        return result;
    }

    /** Returns the value of a member whose field the node lacks; null if the member must go. */
    private @Nullable JsonElement unset(JsonElement old, FieldDescriptor field) {
        JsonElement meant = meaning(old, field, false);
        JsonElement empty =
                field.hasPresence() ? null : json(field, field.isRepeated() ? List.of() : field.getDefaultValue());
        boolean holdsNull = !field.isRepeated() && JsonNull.INSTANCE.equals(meaning(JsonNull.INSTANCE, field, true));
        if (meant != null && (meant.equals(empty) || (meant.isJsonNull() && !holdsNull))) {
            return old;
        }
        if (FileForm.hasPlainSpelling(field.getFile()) && field.isRepeated()) {
            return null; // as in the native form, even if a comment goes with it
        }
        if (empty != null && !empty.isJsonNull()) {
            empty = value(old, empty, field, false, null);
            hints.defaults.add(empty);
        }
        return empty;
    }

    private JsonElement value(
            @Nullable JsonElement old,
            JsonElement wanted,
            FieldDescriptor field,
            boolean isElement,
            @Nullable PathDeclaration node) {
        if (old == null) {
            return wanted;
        }
        if (wanted.equals(meaning(old, field, isElement))) {
            return old;
        }
        if (old instanceof JsonArray before && wanted instanceof JsonArray after) {
            return list(before, after, field.isRepeated() && !isElement ? field : FREE, node);
        }
        Descriptor type = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? field.getMessageType() : null;
        if (type != null && old instanceof JsonObject before && wanted instanceof JsonObject after) {
            if (type.getFullName().equals("google.protobuf.Any") && after.has("@type")) {
                Message content = codec.unpack(type, after.get("@type").getAsString(), ByteString.EMPTY, 0);
                type = content == null ? type : content.getDescriptorForType();
            }
            if (!field.isMapField() && JsonCodec.hasFieldsAsMembers(type)) {
                return message(before, after, type, node);
            }
            FieldDescriptor values = field.isMapField() ? type.findFieldByName("value") : FREE;
            JsonObject map = new JsonObject();
            after.asMap()
                    .forEach((key, value) -> add(map, key, value(before.get(key), value, values, true, null), after));
            return map;
        }
        // Digits that had no quotes get none, though JSON has them for 64 bits and for texts. With plain spelling, the
        // schema decides.
        boolean staysBare = !FileForm.hasPlainSpelling(field.getFile())
                && (type == null || JsonCodec.isWrapper(type))
                && isInteger(old)
                && isInteger(wanted)
                && !old.getAsJsonPrimitive().isString();
        return staysBare ? new JsonPrimitive(wanted.getAsLong()) : wanted;
    }

    private static boolean isInteger(JsonElement value) {
        return value.isJsonPrimitive() && INTEGER.matcher(value.getAsString()).matches();
    }

    private JsonArray list(JsonArray old, JsonArray wanted, FieldDescriptor field, @Nullable PathDeclaration node) {
        JsonArray result = new JsonArray();
        result.addAll(wanted);
        int[] places;
        if (node == null || node.keyFields().isEmpty()) {
            List<JsonElement> meant = old.asList().stream()
                    .map(each -> Objects.requireNonNullElse(meaning(each, field, true), JsonNull.INSTANCE))
                    .toList();
            places = aligned(meant, wanted.asList(), 0);
        } else {
            // Children keep the order of the file, and a new one follows its predecessor in the tree.
            List<String> keys =
                    old.asList().stream().map(child -> key(child, node)).toList();
            Map<String, Integer> positions = new HashMap<>();
            keys.forEach(key -> positions.putIfAbsent(key, positions.size()));
            IdentityHashMap<JsonElement, Integer> ranks = new IdentityHashMap<>();
            int rank = -1;
            for (JsonElement child : wanted) {
                rank = positions.getOrDefault(key(child, node), rank);
                ranks.put(child, rank);
            }
            result.asList().sort(Comparator.comparingInt(child -> ranks.getOrDefault(child, 0)));
            places = CommonSubsequence.of(
                    keys,
                    result.asList().stream().map(child -> key(child, node)).toList());
        }
        for (int i = 0; i < places.length; i++) {
            if (places[i] >= 0) {
                result.set(places[i], value(old.get(i), result.get(places[i]), field, true, node));
            }
        }
        hints.partners.put(result, places);
        return result;
    }

    /** Returns the new positions of old elements. Each identity pairs elements in the gaps that the previous one leaves. */
    private static int[] aligned(List<JsonElement> old, List<JsonElement> wanted, int identity) {
        int[] places = CommonSubsequence.of(
                old.stream().map(IDENTITIES.get(identity)).toList(),
                wanted.stream().map(IDENTITIES.get(identity)).toList());
        for (int i = 0, oldFrom = 0, from = 0; i <= places.length && identity + 1 < IDENTITIES.size(); i++) {
            int to = i < places.length ? places[i] : wanted.size();
            if (to > from && i > oldFrom) {
                for (int place : aligned(old.subList(oldFrom, i), wanted.subList(from, to), identity + 1)) {
                    places[oldFrom++] = place < 0 ? place : from + place;
                }
            }
            if (to >= 0) {
                oldFrom = i + 1;
                from = to + 1;
            }
        }
        return places;
    }

    private String key(JsonElement child, PathDeclaration node) {
        JsonArray parts = new JsonArray();
        for (String name : node.keyFields()) {
            FieldDescriptor field = node.type().findFieldByName(name);
            JsonElement part = child instanceof JsonObject object ? member(object, field) : null;
            parts.add(part == null ? json(field, field.getDefaultValue()) : meaning(part, field, false));
        }
        return parts.toString();
    }

    private static @Nullable JsonElement member(JsonObject object, FieldDescriptor field) {
        return object.get(object.has(field.getName()) ? field.getName() : field.getJsonName());
    }

    /** Returns a value of the file as an export would spell it; null if it does not fit its field. */
    private @Nullable JsonElement meaning(JsonElement written, FieldDescriptor field, boolean isElement) {
        try {
            Object value = codec.readValue(ParsedValue.of(written), field, isElement);
            return value == null ? JsonNull.INSTANCE : json(field, value);
        } catch (InvalidJsonException e) {
            return null;
        }
    }
}
