package io.revtree.service.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** One parsed document of a YAML text, with its lines. Its positions are those in the whole text. Not thread-safe. */
public final class YamlDocument implements JsonSource {

    private static final int DOCUMENTS_MAX = 100_000;

    private final YamlReader reader;
    private final DocumentStartEvent start;
    private final JsonElement value;
    private final String text;
    private final int linesBefore;

    private YamlDocument(YamlReader reader, DocumentStartEvent start, JsonElement value, String text, int linesBefore) {
        this.reader = reader;
        this.start = start;
        this.value = value;
        this.text = text;
        this.linesBefore = linesBefore;
    }

    /** Parses the documents that are not empty. Their lines add up to the whole text. */
    static List<YamlDocument> allIn(String text) {
        YamlEvents events = events(text);
        YamlReader reader = new YamlReader(text.length());
        List<DocumentStartEvent> starts = new ArrayList<>();
        List<JsonElement> values = new ArrayList<>();
        for (Event event = events.next(); event.getEventId() != Event.ID.StreamEnd; event = events.next()) {
            JsonElement value = event instanceof DocumentStartEvent ? reader.document(events) : null;
            if (value != null) {
                if (values.size() == DOCUMENTS_MAX) {
                    throw YamlEvents.refused(event, "the text has over " + DOCUMENTS_MAX + " documents; split it");
                }
                starts.add((DocumentStartEvent) event);
                values.add(value);
            }
        }
        List<YamlDocument> documents = new ArrayList<>();
        for (int i = 0, from = 0, codePoints = 0, lines = 0; i < values.size(); i++) {
            Mark next = i + 1 < values.size() ? starts.get(i + 1).getStartMark().orElseThrow() : null;
            int lineStart = next == null ? 0 : next.getIndex() - next.getColumn();
            int to = next == null ? text.length() : text.offsetByCodePoints(from, lineStart - codePoints);
            documents.add(new YamlDocument(reader, starts.get(i), values.get(i), text.substring(from, to), lines));
            from = to;
            codePoints = lineStart;
            lines = next == null ? 0 : next.getLine();
        }
        return documents;
    }

    private static YamlEvents events(String text) {
        return new YamlEvents(YamlEscapes.resolve(text));
    }

    /** Returns the lines of the document, with the comments and empty documents up to the next one. */
    public String text() {
        return text;
    }

    /** Returns whether the document begins with {@code ---}. */
    public boolean hasMarker() {
        return start.isExplicit();
    }

    /** Returns where the document begins. */
    public TextPosition position() {
        return YamlEvents.start(start);
    }

    @Override
    public JsonElement parse() {
        return value;
    }

    @Override
    public TextPosition positionOf(String place) {
        return YamlPositions.find(place, events(text), linesBefore);
    }

    @Override
    public ValuePositions positions() {
        return YamlPositions.of(events(text), linesBefore);
    }

    @Override
    public JsonElement key(JsonObject object, String name) {
        return reader.key(object, name);
    }

    @Override
    public boolean definesAnchor(JsonObject object, String name) {
        return reader.definesAnchor(object, name);
    }
}
