package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.Event;

/** A YAML text as a JSON value. It must have one document, not counting empty ones. Not thread-safe. */
public final class YamlText implements JsonSource {

    private final String text;
    private final String ifEmpty;
    private final String ifSeveral;
    private @Nullable YamlDocument document;

    /** Creates the text of a node. */
    public YamlText(String text) {
        this(text, "write {} for a node without fields", "save each document as a file of its own");
    }

    /** Creates a text with the remedies that its errors give for no document, and for several. */
    public YamlText(String text, String ifEmpty, String ifSeveral) {
        this.text = text;
        this.ifEmpty = ifEmpty;
        this.ifSeveral = ifSeveral;
    }

    @Override
    public JsonElement parse() {
        return document().value();
    }

    @Override
    public TextPosition positionOf(String place) {
        return YamlPositions.find(place, events());
    }

    @Override
    public ValuePositions positions() {
        return YamlPositions.of(events());
    }

    @Override
    public JsonElement key(JsonObject object, String name) {
        return document().key(object, name);
    }

    @Override
    public boolean definesAnchor(JsonObject object, String name) {
        return document().definesAnchor(object, name);
    }

    /** Returns whether the text has nothing but comments and empty documents, which {@link #parse} refuses. */
    public boolean isEmpty() {
        return findDocument() == null;
    }

    private YamlEvents events() {
        return new YamlEvents(YamlEscapes.resolve(text));
    }

    private YamlDocument document() {
        YamlDocument only = findDocument();
        if (only == null) {
            throw new InvalidJsonException(
                    new TextPosition(1, 1),
                    (text.contains("#") ? "there is nothing but comments in it" : "it is empty") + "; " + ifEmpty);
        }
        return only;
    }

    private @Nullable YamlDocument findDocument() {
        if (document == null) {
            document = onlyDocument();
        }
        return document;
    }

    private @Nullable YamlDocument onlyDocument() {
        YamlEvents events = events();
        YamlDocument only = null;
        for (Event event = events.next(); event.getEventId() != Event.ID.StreamEnd; event = events.next()) {
            if (event.getEventId() == Event.ID.DocumentStart) {
                YamlDocument next = new YamlDocument(events, text.length());
                if (next.isEmpty()) {
                    continue;
                }
                if (only != null) {
                    throw YamlEvents.refused(event, "a second document begins; " + ifSeveral);
                }
                only = next;
            }
        }
        return only;
    }
}
