package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigChange;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of single fields as people read them, in JSON on one line. Immutable. */
public final class FieldValues {

    private static final String UNSET = "unset";

    private final JsonCodec codec;

    /** Creates the values for messages of a schema, which the codec knows. */
    public FieldValues(JsonCodec codec) {
        this.codec = codec;
    }

    /** Returns the path of the JSON value that has a field: {@code installed} for {@code installed.seconds}. */
    public static String valuePath(Descriptor type, String fieldPath) {
        StringBuilder path = new StringBuilder();
        Descriptor owner = type;
        for (String name : fieldPath.split("\\.", -1)) {
            path.append(path.isEmpty() ? "" : ".").append(name);
            FieldDescriptor field = owner.findFieldByName(name);
            if (field == null || !hasFields(field)) {
                break;
            }
            owner = field.getMessageType();
        }
        return path.toString();
    }

    /** Returns the paths of the JSON values that a change affects. */
    public static List<String> valuePaths(ConfigChange change) {
        Message node = change.after() == null ? change.before() : change.after();
        return node == null
                ? change.changedFieldPaths()
                : change.changedFieldPaths().stream()
                        .map(field -> valuePath(node.getDescriptorForType(), field))
                        .distinct()
                        .toList();
    }

    /** Returns whether a field is a plain sub-message, whose fields can be shown and set one by one. */
    public static boolean hasFields(FieldDescriptor field) {
        // Protobuf's own types are one value each.
        return !field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && !field.getMessageType().getFile().getPackage().equals("google.protobuf");
    }

    /** Returns the key of a map that a text spells; null if the map cannot have it. */
    public static @Nullable Object keyOf(FieldDescriptor map, String spelling) {
        try {
            return Scalars.value(map.getMessageType().findFieldByName("key"), new JsonPrimitive(spelling));
        } catch (UnfitJsonException e) {
            return null;
        }
    }

    /**
     * Returns the value of a field on one line, or {@code unset} if it has none.
     *
     * @param fieldPath dots lead into plain sub-messages; a number stands for a field that the schema does not have
     */
    public String value(@Nullable Message message, String fieldPath) {
        if (message == null) {
            return UNSET;
        }
        Message owner = message;
        String[] names = valuePath(message.getDescriptorForType(), fieldPath).split("\\.", -1);
        for (int i = 0; i < names.length - 1; i++) {
            FieldDescriptor field = owner.getDescriptorForType().findFieldByName(names[i]);
            if (!owner.hasField(field)) {
                return UNSET;
            }
            owner = (Message) owner.getField(field);
        }
        String name = names[names.length - 1];
        FieldDescriptor field = owner.getDescriptorForType().findFieldByName(name);
        return field == null ? unknown(owner, name) : value(owner, field);
    }

    private String value(Message owner, FieldDescriptor field) {
        if (field.hasPresence() && !owner.hasField(field)) {
            return UNSET;
        }
        Message alone =
                owner.toBuilder().clear().setField(field, owner.getField(field)).buildPartial();
        JsonElement json = codec.element(alone);
        if (!(json instanceof JsonObject object)) {
            return json.toString();
        }
        if (object.size() == 0) {
            return UNSET;
        }
        return object.has(field.getName()) ? object.get(field.getName()).toString() : object.toString();
    }

    private static String unknown(Message owner, String number) {
        int known = Integer.parseInt(number);
        UnknownFieldSet fields = owner.getUnknownFields();
        return fields.hasField(known) ? unknown(known, fields.getField(known)) : UNSET;
    }

    /** Returns a field that the schema does not have in protobuf's text format, on one line. */
    public static String unknown(int known, UnknownFieldSet.Field field) {
        List<ByteString> texts = field.getLengthDelimitedList();
        if (!texts.isEmpty() && texts.stream().allMatch(FieldValues::isText)) {
            return texts.stream()
                    .map(text -> known + ": " + new JsonPrimitive(text.toStringUtf8()))
                    .collect(Collectors.joining(" "));
        }
        UnknownFieldSet alone =
                UnknownFieldSet.newBuilder().addField(known, field).build();
        return TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(alone)
                .strip();
    }

    /** Returns whether bytes are more likely a text than a message, which nearly always has a control character. */
    private static boolean isText(ByteString bytes) {
        return bytes.isValidUtf8() && bytes.toStringUtf8().chars().noneMatch(Character::isISOControl);
    }
}
