package io.revtree.store.consul;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** The parser of Consul's successful answers. It skips unknown members, and throws {@link IOException} for any other text. */
final class ConsulJson {

    private ConsulJson() {}

    /** A parser of one JSON value. */
    @FunctionalInterface
    interface Parser<T> {
        T parse(JsonReader json) throws IOException;
    }

    /** Parses a whole answer. */
    static <T> T parse(Reader text, Parser<T> parser) throws IOException {
        JsonReader json = new JsonReader(text);
        try {
            T parsed = parser.parse(json);
            if (json.peek() != JsonToken.END_DOCUMENT) {
                throw new IOException("there is text after the JSON");
            }
            return parsed;
        } catch (IllegalStateException | IllegalArgumentException e) { // a value of another type, or bad base64
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Parses the answer to a listing of keys. */
    static List<String> keys(JsonReader json) throws IOException {
        return list(json, JsonReader::nextString);
    }

    /** Parses the answer to a read. */
    static List<ConsulEntry> entries(JsonReader json) throws IOException {
        return list(json, ConsulJson::entry);
    }

    /** Parses the answer to a transaction. */
    static List<ConsulEntry> results(JsonReader json) throws IOException {
        return member(json, "Results", results -> list(results, result -> member(result, "KV", ConsulJson::entry)));
    }

    /** Parses an agent's description of itself, and returns whether it runs with {@code -dev}. */
    static boolean devMode(JsonReader json) throws IOException {
        return member(json, "DebugConfig", config -> member(config, "DevMode", JsonReader::nextBoolean));
    }

    private static ConsulEntry entry(JsonReader json) throws IOException {
        String key = null;
        Long index = null;
        String value = "";
        json.beginObject();
        while (json.hasNext()) {
            switch (json.nextName()) {
                case "Key" -> key = json.nextString();
                case "ModifyIndex" -> index = json.nextLong();
                case "Value" -> value = skipNull(json) ? "" : json.nextString();
                default -> json.skipValue();
            }
        }
        json.endObject();
        if (key == null || index == null) {
            throw new IOException("an entry lacks Key or ModifyIndex");
        }
        return new ConsulEntry(key, index, Base64.getDecoder().decode(value));
    }

    /** Parses one member of an object, which must have it. */
    private static <T> T member(JsonReader json, String name, Parser<T> parser) throws IOException {
        T found = null;
        json.beginObject();
        while (json.hasNext()) {
            if (json.nextName().equals(name)) {
                found = parser.parse(json);
            } else {
                json.skipValue();
            }
        }
        json.endObject();
        if (found == null) {
            throw new IOException("an object lacks " + name);
        }
        return found;
    }

    /** Parses an array. Consul may write an empty one as null. */
    private static <T> List<T> list(JsonReader json, Parser<T> element) throws IOException {
        List<T> elements = new ArrayList<>();
        if (!skipNull(json)) {
            json.beginArray();
            while (json.hasNext()) {
                elements.add(element.parse(json));
            }
            json.endArray();
        }
        return elements;
    }

    private static boolean skipNull(JsonReader json) throws IOException {
        boolean isNull = json.peek() == JsonToken.NULL;
        if (isNull) {
            json.nextNull();
        }
        return isNull;
    }
}
