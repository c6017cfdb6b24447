package io.revtree.cli;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.json.JsonSource;
import java.util.List;

/**
 * New values for some fields of a message, from {@code FIELD=VALUE} arguments or from a JSON object.
 *
 * @param message the new values, including those of fields that the schema does not have
 * @param mask the proto names of the fields to change; a field in the mask that the message does not set is cleared
 */
record FieldUpdate(Message message, FieldMask mask) {

    /**
     * Reads the members of an object. A null clears its field.
     *
     * @param name the name of the source, for error messages
     */
    static FieldUpdate ofObject(JsonSource text, Descriptor type, Json json, String name) {
        Message message = json.parse(text, type, name);
        FieldMask.Builder mask = FieldMask.newBuilder();
        for (String member : text.parse().getAsJsonObject().keySet()) {
            FieldDescriptor field = json.field(type, member);
            if (field != null) {
                mask.addPaths(field.getName());
            }
        }
        return new FieldUpdate(message, mask.build());
    }

    /**
     * Reads arguments such as {@code config.log_level=DEBUG}, as {@link FieldArguments} describes them.
     *
     * @param node the message to change; entries of maps and members of free JSON that are not in the arguments are taken from it
     * @param nullIsText whether {@code null} is an ordinary text in a text field, instead of clearing it
     */
    static FieldUpdate ofArguments(List<String> arguments, Message node, boolean nullIsText, Json json) {
        return new FieldArguments(node, nullIsText, json).read(arguments);
    }
}
