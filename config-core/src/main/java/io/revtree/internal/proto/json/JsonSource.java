package io.revtree.internal.proto.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

/**
 * A text that holds a JSON value, in JSON or in another syntax such as YAML. The codec reads the value, and asks where a part of it is
 * in the text when it does not fit.
 */
public interface JsonSource {

    /**
     * Returns the value in a text that is JSON.
     *
     * @param text the text
     * @return the source, which has parsed nothing yet
     */
    static JsonSource ofJson(String text) {
        return new JsonText(text);
    }

    /**
     * Parses the whole text.
     *
     * @return the value; a scalar whose type depends on its field is an {@link UntypedScalar}
     * @throws InvalidJsonException if the text does not follow its syntax, or an object has a member twice
     */
    JsonElement parse();

    /**
     * Returns where in the text the value of {@link #parse} is.
     *
     * @return {@code $} if it is the whole text, otherwise a path such as {@code $.edits[0].value}
     */
    default String place() {
        return "$";
    }

    /**
     * Returns the position at which a value begins.
     *
     * @param place the path from the whole value to this one, as in {@code $.devices[3].vlan}
     * @return the position for an error message
     */
    TextPosition positionOf(String place);

    /**
     * Returns the positions of all values, at the cost of one pass through the text. {@link #parse} must have succeeded.
     *
     * @return the positions in the whole text, also if this source is a part of it
     */
    ValuePositions positions();

    /**
     * Returns the name of a member as the key of a map, which can be a number or a bool.
     *
     * @param object an object of {@link #parse}
     * @param name the name of one of its members
     * @return a text, or an {@link UntypedScalar} if the type of the name depends on the map
     */
    default JsonElement key(JsonObject object, String name) {
        return new JsonPrimitive(name);
    }

    /**
     * Returns whether a member of the outermost object defines an anchor, whose value other parts of the text can repeat.
     *
     * @param object an object of {@link #parse}
     * @param name the name of one of its members
     * @return false for all members of inner objects, and in a syntax without anchors
     */
    default boolean definesAnchor(JsonObject object, String name) {
        return false;
    }
}
