package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Map;

/**
 * A writer for one JSON value, in JSON or in another syntax such as YAML. It gets the value part by part, so that no tree of it is built.
 */
public interface JsonSink {

    /** Begins an object. {@link #name} and a value follow for each member. */
    void beginObject();

    /** Ends the object that was begun last. */
    void endObject();

    /** Begins an array. Its elements follow. */
    void beginArray();

    /** Ends the array that was begun last. */
    void endArray();

    /**
     * Writes the name of a member, whose value follows.
     *
     * @param name the name
     */
    void name(String name);

    /**
     * Writes a name without quotes, if the syntax allows that.
     *
     * @param literal an integer, or another of the {@link NonStringLiterals}
     */
    default void unquotedName(String literal) {
        name(literal);
    }

    /**
     * Writes a value without quotes, if the syntax allows that.
     *
     * @param literal one of the {@link NonStringLiterals}
     */
    default void unquoted(String literal) {
        scalar(NonStringLiterals.json(literal));
    }

    /**
     * Returns whether the syntax lets another document follow the value that begins here.
     *
     * @return false for JSON
     */
    default boolean hasDocuments() {
        return false;
    }

    /** Begins another document, whose value follows. Only a sink that {@link #hasDocuments} is asked for that. */
    default void nextDocument() {
        throw new IllegalStateException("this syntax has only one document; ask hasDocuments first");
    }

    /**
     * Writes a value that is neither an object nor an array.
     *
     * @param value a text, a number, a bool or null
     */
    void scalar(JsonElement value);

    /**
     * Writes a whole value.
     *
     * @param value the value
     */
    default void value(JsonElement value) {
        if (value instanceof JsonObject object) {
            beginObject();
            for (Map.Entry<String, JsonElement> member : object.entrySet()) {
                name(member.getKey());
                value(member.getValue());
            }
            endObject();
        } else if (value instanceof JsonArray array) {
            beginArray();
            array.forEach(this::value);
            endArray();
        } else {
            scalar(value);
        }
    }
}
