package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;

/**
 * A value that was parsed from a text and may have been completed since. Its errors have their positions in that text.
 *
 * @param text the whole text
 * @param parse the value
 * @param place where the value is in the text, such as {@code $[3]}
 */
public record ParsedValue(JsonSource text, JsonElement parse, String place) implements JsonSource {

    /** Returns a value without a text, whose errors have no meaningful position. */
    public static ParsedValue of(JsonElement value) {
        return new ParsedValue(JsonSource.ofJson("{}"), value, "$");
    }

    @Override
    public TextPosition positionOf(String place) {
        return text.positionOf(place);
    }

    @Override
    public ValuePositions positions() {
        return text.positions();
    }

    @Override
    public JsonElement key(JsonObject object, String name) {
        return text.key(object, name);
    }

    @Override
    public boolean definesAnchor(JsonObject object, String name) {
        return text.definesAnchor(object, name);
    }
}
