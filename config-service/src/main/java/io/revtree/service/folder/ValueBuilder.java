package io.revtree.service.folder;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.JsonSink;
import io.revtree.service.yaml.YamlHints;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** A sink that builds a value for the editor, and notes the names and texts that the writer of a new file leaves without quotes. */
final class ValueBuilder implements JsonSink {

    private final YamlHints hints;
    private final Deque<JsonElement> open = new ArrayDeque<>();
    private JsonElement outermost = JsonNull.INSTANCE;
    private String name = "";

    private ValueBuilder(YamlHints hints) {
        this.hints = hints;
    }

    /** Returns the value that a writer writes. */
    static JsonElement of(YamlHints hints, Consumer<JsonSink> writer) {
        ValueBuilder builder = new ValueBuilder(hints);
        writer.accept(builder);
        return builder.outermost;
    }

    @Override
    public void beginObject() {
        begin(new JsonObject());
    }

    @Override
    public void endObject() {
        open.pop();
    }

    @Override
    public void beginArray() {
        begin(new JsonArray());
    }

    @Override
    public void endArray() {
        open.pop();
    }

    private void begin(JsonElement collection) {
        add(collection);
        open.push(collection);
    }

    @Override
    public void name(String next) {
        name = next;
    }

    @Override
    public void unquotedName(String literal) {
        name = literal;
        hints.unquote(open.element().getAsJsonObject(), literal);
    }

    @Override
    public void unquoted(String literal) {
        JsonPrimitive text = new JsonPrimitive(literal);
        hints.unquoted.add(text);
        add(text);
    }

    @Override
    public void scalar(JsonElement value) {
        add(value);
    }

    private void add(JsonElement value) {
        if (open.peek() instanceof JsonObject object) {
            object.add(name, value);
        } else if (open.peek() instanceof JsonArray list) {
            list.add(value);
        } else {
            outermost = value;
        }
    }
}
