package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * A member of a text that the native form would not give back as it is written.
 *
 * @param field the field that takes its value
 * @param effect the difference, as the end of a sentence about the member. It quotes no value
 * @param source the text
 * @param whole the parsed value of the text
 * @param owner the object that has the member; null if the whole text is one value
 * @param name the name of the member
 */
public record Alteration(
        FieldDescriptor field,
        String effect,
        JsonSource source,
        JsonElement whole,
        @Nullable JsonObject owner,
        String name) {

    /** Returns where the text has the member, at the cost of parsing it again. */
    public TextPosition position() {
        String place = placeIn(whole);
        return source.positionOf(source.place() + (place == null ? "" : place));
    }

    @SuppressWarnings("ReferenceEquality") // an equal object can be elsewhere
    private @Nullable String placeIn(JsonElement value) {
        if (value == owner) {
            return "." + name;
        }
        if (value instanceof JsonObject object) {
            for (String member : object.keySet()) {
                String place = placeIn(object.get(member));
                if (place != null) {
                    return "." + member + place;
                }
            }
        } else if (value instanceof JsonArray list) {
            for (int i = 0; i < list.size(); i++) {
                String place = placeIn(list.get(i));
                if (place != null) {
                    return "[" + i + "]" + place;
                }
            }
        }
        return null;
    }
}
