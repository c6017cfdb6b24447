package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A YAML text as a JSON value. It must have one document, not counting empty ones, unless the caller asks for its {@link #documents}. Not thread-safe. */
public final class YamlText implements JsonSource {

    private final String text;
    private final String ifEmpty;
    private final String ifSeveral;
    private @Nullable List<YamlDocument> documents;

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
        return document().parse();
    }

    @Override
    public TextPosition positionOf(String place) {
        return YamlPositions.find(place, events(), 0);
    }

    @Override
    public ValuePositions positions() {
        return YamlPositions.of(events(), 0);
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
        return documents().isEmpty();
    }

    /** Returns the documents that are not empty. */
    public List<YamlDocument> documents() {
        if (documents == null) {
            documents = YamlDocument.allIn(text);
        }
        return documents;
    }

    private YamlEvents events() {
        return new YamlEvents(YamlEscapes.resolve(text));
    }

    private YamlDocument document() {
        List<YamlDocument> all = documents();
        if (all.size() > 1) {
            throw new InvalidJsonException(all.get(1).position(), "a second document begins; " + ifSeveral);
        }
        if (all.isEmpty()) {
            throw new InvalidJsonException(
                    new TextPosition(1, 1),
                    (text.contains("#") ? "there is nothing but comments in it" : "it is empty") + "; " + ifEmpty);
        }
        return all.get(0);
    }
}
