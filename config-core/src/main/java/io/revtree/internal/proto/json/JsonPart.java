package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value within a JSON text that a program has sent, such as the body of a request. The text must follow RFC 8259 to
 * the letter, and no object may have a name twice. Each error names the line and the place of its value. Immutable.
 */
public final class JsonPart implements JsonSource {

    private final JsonText text;
    private final BooleanSupplier hasSecrets;
    private final JsonElement value;
    private final String place;

    private JsonPart(JsonText text, BooleanSupplier hasSecrets, JsonElement value, String place) {
        this.text = text;
        this.hasSecrets = hasSecrets;
        this.value = value;
        this.place = place;
    }

    /**
     * Parses a text.
     *
     * @param name the name of the text in errors, such as {@code the body}
     * @param text the JSON
     * @param itemsMax the greatest lengths of lists in the outermost object, by their places, such as {@code $.edits};
     *     the parser stops at the first item too many
     * @param hasSecrets tells whether the text can have secrets, so that errors quote no value; asked only for an error
     * @return the outermost value
     * @throws InvalidJsonException if the text is not JSON, has a name twice, or is over a limit
     */
    public static JsonPart parse(String name, String text, Map<String, Integer> itemsMax, BooleanSupplier hasSecrets) {
        JsonText strict = JsonText.strict(name, text, itemsMax);
        try {
            return new JsonPart(strict, hasSecrets, strict.parse(), "$");
        } catch (InvalidJsonException e) {
            throw hasSecrets.getAsBoolean() ? e.unquoted() : e;
        }
    }

    @Override
    public JsonElement parse() {
        return value;
    }

    @Override
    public String place() {
        return place;
    }

    @Override
    public TextPosition positionOf(String inText) {
        return text.positionOf(inText);
    }

    @Override
    public ValuePositions positions() {
        return text.positions();
    }

    /**
     * Returns the names of this object's members.
     *
     * @return the names, in the order of the text
     * @throws InvalidJsonException if this is not an object
     */
    public Set<String> names() {
        return Collections.unmodifiableSet(object().keySet());
    }

    /**
     * Refuses the members of this object that have other names than those given.
     *
     * @param known the names that mean something
     * @throws InvalidJsonException if there is another one, or this is not an object
     */
    public void refuseOthers(String... known) {
        for (String name : names()) {
            if (!List.of(known).contains(name)) {
                throw part(name).refusal("there is no such member; there are " + String.join(", ", known));
            }
        }
    }

    /**
     * Returns a member of this object.
     *
     * @param name its name
     * @return its value; null if it is missing or null
     * @throws InvalidJsonException if this is not an object
     */
    public @Nullable JsonPart member(String name) {
        JsonElement member = object().get(name);
        return member == null || member.isJsonNull() ? null : part(name);
    }

    /**
     * Returns a member that this object must have.
     *
     * @param name its name
     * @return its value
     * @throws InvalidJsonException if it is missing or null, or this is not an object
     */
    public JsonPart required(String name) {
        JsonPart member = member(name);
        if (member == null) {
            throw refusal("the member " + name + " is missing");
        }
        return member;
    }

    /**
     * Returns a member that this object must have, and for which null is a value.
     *
     * @param name its name
     * @return its value
     * @throws InvalidJsonException if it is missing, or this is not an object
     */
    public JsonPart requiredOrNull(String name) {
        return object().has(name) ? part(name) : required(name);
    }

    private JsonPart part(String name) {
        return new JsonPart(text, hasSecrets, object().get(name), place + "." + name);
    }

    private JsonObject object() {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw misplaced("an object");
    }

    /**
     * Returns the items of this list.
     *
     * @return the items
     * @throws InvalidJsonException if this is not a list
     */
    public List<JsonPart> items() {
        if (value instanceof JsonArray list) {
            return IntStream.range(0, list.size())
                    .mapToObj(index -> new JsonPart(text, hasSecrets, list.get(index), place + "[" + index + "]"))
                    .toList();
        }
        throw misplaced("a list");
    }

    /**
     * Returns whether this is a string.
     *
     * @return whether {@link #text} succeeds
     */
    public boolean isText() {
        return value instanceof JsonPrimitive primitive && primitive.isString();
    }

    /**
     * Returns the content of this string.
     *
     * @return the content
     * @throws InvalidJsonException if this is not a string
     */
    public String text() {
        if (!isText()) {
            throw misplaced("a text");
        }
        return scalar();
    }

    /**
     * Returns the content of this string, or this number or bool as it is written.
     *
     * @return the text
     * @throws InvalidJsonException if this is an object, a list or null
     */
    public String scalar() {
        if (!value.isJsonPrimitive()) {
            throw misplaced("a single value");
        }
        try {
            return Scalars.string(value);
        } catch (UnfitJsonException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    private InvalidJsonException misplaced(String expected) {
        String shown = hasSecrets.getAsBoolean() ? UnfitJsonException.kind(value) : UnfitJsonException.shown(value);
        return refusal(shown + " stands where " + expected + " belongs");
    }

    /**
     * Returns the exception for a value that the caller cannot use.
     *
     * @param problem what is wrong with this value, and what would be right
     * @return the exception, with the line and the place of this value
     */
    public InvalidJsonException refusal(String problem) {
        return InvalidJsonException.at(positionOf(place), place, problem);
    }
}
