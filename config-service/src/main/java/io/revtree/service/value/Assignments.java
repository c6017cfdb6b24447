package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import io.revtree.json.FieldValues;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonCodec;
import io.revtree.service.request.RequestException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reader of assignments such as {@code config.log_level=DEBUG}. A dot leads into a plain sub-message, a map or free JSON. All that follows
 * the name of a map is one key.
 */
public final class Assignments {

    private static final Pattern FREE_JSON =
            Pattern.compile("(?s)[\\[{\"].*|true|false|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    /** A number that would lose its last digit, and may well be a version: 1.10. */
    private static final Pattern LAST_ZERO = Pattern.compile("-?(0|[1-9]\\d*)\\.\\d*0");

    /** The field of a member's value in free JSON. */
    private static final FieldDescriptor MEMBER =
            valueField(Struct.getDescriptor().findFieldByName("fields"));

    private final Message node;
    private final boolean nullIsText;
    private final JsonCodec json;

    /** The new values so far. */
    private final JsonObject values = new JsonObject();

    /** The keys of maps as they were written, by the path of their entry. */
    private final Map<String, String> spellings = new HashMap<>();

    private Assignments(Message node, boolean nullIsText, JsonCodec json) {
        this.node = node;
        this.nullIsText = nullIsText;
        this.json = json;
    }

    /**
     * Reads new values. In a text field, {@code null} is an ordinary text.
     *
     * @param node the message to change, which supplies the entries of maps and the members of free JSON that are not assigned
     * @return the values, with one path in the mask for each assignment
     * @throws RequestException if a field does not exist, or a value does not fit it
     */
    public static FieldUpdate toSet(List<String> assignments, Message node, JsonCodec json) {
        return new Assignments(node, true, json).read(assignments);
    }

    /** Reads wanted values as {@link #toSet} does. In every field, {@code null} means unset. */
    static FieldUpdate toFind(List<String> assignments, Message node, JsonCodec json) {
        return new Assignments(node, false, json).read(assignments);
    }

    private FieldUpdate read(List<String> arguments) {
        FieldMask.Builder mask = FieldMask.newBuilder();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            if (equals < 1) {
                throw RequestException.malformed("\"" + argument + "\" does not have the form FIELD=VALUE");
            }
            mask.addPaths(assign(argument.substring(0, equals), argument.substring(equals + 1)));
        }
        return new FieldUpdate(message(), mask.build());
    }

    /** Returns the values as a message. An error names the field, and nothing of the JSON around it. */
    private Message message() {
        try {
            return json.read(values.toString(), node.getDescriptorForType());
        } catch (InvalidJsonException e) {
            throw RequestException.unfit(e.place().replaceFirst("^\\$\\.?", "") + ": " + e.problem());
        }
    }

    /** Reads the JSON of one field, whose path the user wrote as given. */
    private JsonElement parse(String text, FieldDescriptor field, String path) {
        try {
            return json.read(text, field);
        } catch (InvalidJsonException e) {
            throw RequestException.unfit(path + e.place().replaceFirst("^\\$", "") + ": " + e.problem());
        }
    }

    /** Takes one argument, and returns the path of its field. */
    private String assign(String fieldPath, String value) {
        JsonObject owner = values;
        Descriptor ownerType = node.getDescriptorForType();
        String path = "";
        String rest = fieldPath;
        while (true) {
            int dot = rest.indexOf('.');
            FieldDescriptor field = field(ownerType, dot < 0 ? rest : rest.substring(0, dot));
            path += (path.isEmpty() ? "" : ".") + field.getName();
            rest = rest.substring(dot + 1);
            if (dot < 0) {
                assignField(owner, field, path, value, fieldPath);
            } else if (field.isMapField()) {
                assignEntry(owner, field, path, rest, value);
            } else if (isFree(field)) {
                assignMember(owner, field, new MemberPath(path, rest), value);
            } else if (FieldValues.hasFields(field)) {
                ownerType = field.getMessageType();
                owner = objectIn(owner, field.getName(), path);
                continue;
            } else {
                throw RequestException.unfit(
                        path + " of " + node.getDescriptorForType().getFullName()
                                + " has no fields of its own to set; set the whole value");
            }
            return path;
        }
    }

    private FieldDescriptor field(Descriptor type, String name) {
        FieldDescriptor field = json.field(type, name);
        if (field == null) {
            throw RequestException.unfit(type.getFullName() + " has no field " + name + "; it has "
                    + type.getFields().stream().map(FieldDescriptor::getName).collect(Collectors.joining(", ")));
        }
        return field;
    }

    private void assignField(JsonObject owner, FieldDescriptor field, String path, String value, String written) {
        if (owner.has(field.getName())) {
            throw RequestException.malformed(path + " is given twice");
        }
        // The mask clears a field that the object does not have.
        if (!value.equals("null") || (nullIsText && hasTextNull(field))) {
            owner.add(field.getName(), value(field, value, written));
        }
    }

    private void assignEntry(JsonObject owner, FieldDescriptor map, String path, String written, String value) {
        if (!owner.has(map.getName()) && present(path) instanceof JsonObject present) {
            owner.add(map.getName(), present);
        }
        JsonObject entries = objectIn(owner, map.getName(), path);
        String key = FieldValues.mapKey(map, written);
        String other = spellings.put(path + "." + key, written);
        if (other != null && !other.equals(written)) {
            throw RequestException.malformed(
                    path + "." + written + " is the same key as " + path + "." + other + "; give it once");
        }
        entries.keySet()
                .removeIf(name ->
                        !name.equals(key) && FieldValues.mapKey(map, name).equals(key));
        if (value.equals("null")) {
            entries.remove(key);
            return;
        }
        FieldDescriptor field = valueField(map);
        String place = path + "." + written;
        try {
            entries.add(key, parse(value(field, value, place).toString(), field, place));
        } catch (RequestException e) {
            refusePathIntoEntry(entries, map, new MemberPath(path, written), value);
            throw e;
        }
    }

    /** Refuses a key that was meant as a key and a path into its value, and names the argument that does so. */
    private void refusePathIntoEntry(JsonObject entries, FieldDescriptor map, MemberPath path, String value) {
        FieldDescriptor field = valueField(map);
        String names = path.names();
        for (int dot = names.indexOf('.'); dot >= 0; dot = names.indexOf('.', dot + 1)) {
            String key = names.substring(0, dot);
            String rest = names.substring(dot + 1);
            boolean leadsInto = FieldValues.hasFields(field)
                    ? json.field(field.getMessageType(), rest.split("\\.", -1)[0]) != null
                    : isFree(field) && !isJson(field, value);
            if (leadsInto) {
                String entry = path.above() + "." + key;
                JsonElement whole = new MemberPath(entry, rest)
                        .put(entries.get(FieldValues.mapKey(map, key)), value(MEMBER, value, entry + "." + rest));
                throw RequestException.unfit(entry + "." + rest + ": all that follows " + path.above()
                        + " is one key, so a path cannot lead into its entry; write "
                        + Arguments.quoted(entry + "=" + whole));
            }
        }
    }

    private void assignMember(JsonObject owner, FieldDescriptor field, MemberPath member, String value) {
        String place = member.above() + "." + member.names();
        if (LAST_ZERO.matcher(value).matches()) {
            throw RequestException.unfit(place + ": " + value + " can be a number or a version; write "
                    + new BigDecimal(value).stripTrailingZeros().toPlainString() + " for the number, or "
                    + Arguments.quoted(place + "=\"" + value + "\"") + " for the text");
        }
        JsonElement changed = member.put(
                owner.has(field.getName()) ? owner.get(field.getName()) : present(member.above()),
                value.equals("null") ? null : value(MEMBER, value, place));
        if (changed != null) {
            owner.add(field.getName(), changed);
        }
    }

    /** Returns the JSON that the node has in a field; null if it is unset. */
    private @Nullable JsonElement present(String path) {
        JsonElement present = json.element(node);
        for (String name : path.split("\\.", -1)) {
            present = present instanceof JsonObject message ? message.get(name) : null;
        }
        return present;
    }

    private static FieldDescriptor valueField(FieldDescriptor map) {
        return map.getMessageType().findFieldByName("value");
    }

    /** Returns whether a field can hold an object of free JSON. */
    static boolean isFree(FieldDescriptor field) {
        return !field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && List.of("google.protobuf.Struct", "google.protobuf.Value")
                        .contains(field.getMessageType().getFullName());
    }

    private static JsonObject objectIn(JsonObject owner, String name, String path) {
        @Nullable JsonElement existing = owner.get(name);
        if (existing == null) {
            JsonObject created = new JsonObject();
            owner.add(name, created);
            return created;
        }
        if (!existing.isJsonObject()) {
            throw RequestException.malformed(path + " is given twice");
        }
        return existing.getAsJsonObject();
    }

    /** Returns whether {@code null} is an ordinary text in a field. */
    private static boolean hasTextNull(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.STRING && !field.isRepeated();
    }

    private JsonElement value(FieldDescriptor field, String value, String path) {
        if (field.isRepeated() && !field.isMapField() && !value.startsWith("[")) {
            boolean isText = field.getJavaType() == FieldDescriptor.JavaType.STRING
                    || !FREE_JSON.matcher(value).matches();
            String element = isText ? new JsonPrimitive(value).toString() : value;
            throw RequestException.unfit(path + " is a list; write " + Arguments.quoted(path + "=[" + element + "]"));
        }
        return isJson(field, value) ? parse(value, field, path) : new JsonPrimitive(value);
    }

    /**
     * Returns whether a value is written as JSON. Lists, maps and messages are; scalars and messages with a text form,
     * such as "10s", are written without quotes. Free JSON can also be a text without them.
     */
    private static boolean isJson(FieldDescriptor field, String value) {
        if (field.isRepeated() || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return field.isRepeated();
        }
        return switch (field.getMessageType().getFullName()) {
            case "google.protobuf.StringValue" -> false;
            case "google.protobuf.Value" -> FREE_JSON.matcher(value).matches();
            default -> value.startsWith("{") || value.startsWith("[");
        };
    }
}
