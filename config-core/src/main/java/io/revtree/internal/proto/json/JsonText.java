package io.revtree.internal.proto.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parser for JSON text, which also finds the line of a value. Unless it is strict, it forgives what people type without
 * ambiguity, such as {@code True} and a line break within a string.
 */
final class JsonText implements JsonSource {

    /**
     * More than any tree needs: 200 for the longest path, and two for each of 100 messages within the fields of a node, 100 down to the
     * innermost Any that is unpacked, and 100 within that.
     */
    private static final int DEPTH_MAX = 1000;

    /** Gson tells its line only in the description of its reader. */
    private static final Pattern LINE = Pattern.compile("line (\\d+)");

    private final String text;
    private final boolean isStrict;

    /** The name of the text in errors; empty if they do not name it. */
    private final String textName;

    private final Map<String, Integer> itemsMax;

    JsonText(String text) {
        this(text, false, "", Map.of());
    }

    private JsonText(String text, boolean isStrict, String textName, Map<String, Integer> itemsMax) {
        this.text = text;
        this.isStrict = isStrict;
        this.textName = textName;
        this.itemsMax = itemsMax;
    }

    /** Returns the parser of {@link JsonPart#parse(String, String, Map, java.util.function.BooleanSupplier)}. */
    static JsonText strict(String name, String text, Map<String, Integer> itemsMax) {
        return new JsonText(text, true, name, itemsMax);
    }

    /** Parses the text. A member that occurs twice is refused. */
    @Override
    public JsonElement parse() {
        JsonReader reader = reader();
        try {
            JsonElement element = element(reader, 0);
            if (reader.peek() != JsonToken.END_DOCUMENT) {
                throw new MalformedJsonException("more than one value");
            }
            return element;
        } catch (IOException | NumberFormatException e) {
            // The latter comes of \\u without four digits.
            throw JsonSyntaxError.in(text, isStrict, textName, e);
        }
    }

    /** Returns a reader without the limit that Gson has for the depth, since this class has its own. */
    private JsonReader reader() {
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(isStrict ? Strictness.STRICT : Strictness.LEGACY_STRICT);
        reader.setNestingLimit(Integer.MAX_VALUE);
        return reader;
    }

    private JsonElement element(JsonReader reader, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new InvalidJsonException(line(reader), "objects and arrays nest deeper than " + DEPTH_MAX);
        }
        return switch (reader.peek()) {
            case BEGIN_OBJECT -> object(reader, depth);
            case BEGIN_ARRAY -> array(reader, depth);
            case STRING -> new JsonPrimitive(reader.nextString());
            case BOOLEAN -> new JsonPrimitive(reader.nextBoolean());
            case NULL -> {
                reader.nextNull();
                yield JsonNull.INSTANCE;
            }
            // Keeps the digits as they are written.
            default -> JsonParser.parseReader(reader);
        };
    }

    private JsonObject object(JsonReader reader, int depth) throws IOException {
        JsonObject object = new JsonObject();
        reader.beginObject();
        while (reader.hasNext()) {
            String name = reader.nextName();
            int size = object.size();
            object.add(name, element(reader, depth + 1));
            if (object.size() == size) {
                throw new InvalidJsonException(line(reader), "\"" + name + "\" occurs twice in one object");
            }
        }
        reader.endObject();
        return object;
    }

    private JsonArray array(JsonReader reader, int depth) throws IOException {
        JsonArray array = new JsonArray();
        String place = depth == 1 ? reader.getPath() : "";
        int max = itemsMax.getOrDefault(place, Integer.MAX_VALUE);
        reader.beginArray();
        while (reader.hasNext()) {
            if (array.size() == max) {
                throw InvalidJsonException.at(
                        line(reader), place, "has more than " + max + " items; send them in several parts");
            }
            array.add(element(reader, depth + 1));
        }
        reader.endArray();
        return array;
    }

    /** Returns the line in which the value at a place begins. */
    @Override
    public TextPosition positionOf(String place) {
        JsonReader reader = reader();
        try {
            for (JsonToken token = reader.peek(); token != JsonToken.END_DOCUMENT; token = reader.peek()) {
                boolean isValue =
                        token != JsonToken.NAME && token != JsonToken.END_ARRAY && token != JsonToken.END_OBJECT;
                if (isValue && reader.getPath().equals(place)) {
                    break;
                }
                step(reader, token);
            }
            return line(reader);
        } catch (IOException e) {
            throw new IllegalStateException("JSON that was read before cannot be read again", e);
        }
    }

    @Override
    public ValuePositions positions() {
        return JsonPositions.of(text);
    }

    private static void step(JsonReader reader, JsonToken token) throws IOException {
        switch (token) {
            case BEGIN_OBJECT -> reader.beginObject();
            case END_OBJECT -> reader.endObject();
            case BEGIN_ARRAY -> reader.beginArray();
            case END_ARRAY -> reader.endArray();
            case NAME -> {
                String _ = reader.nextName();
            }
            default -> reader.skipValue();
        }
    }

    private TextPosition line(JsonReader reader) {
        Matcher line = LINE.matcher(reader.toString());
        return new TextPosition(textName, line.find() ? Integer.parseInt(line.group(1)) : 0, 0);
    }
}
