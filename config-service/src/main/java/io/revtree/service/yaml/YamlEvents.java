package io.revtree.service.yaml;

import io.revtree.internal.proto.json.ForeignCharacter;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.TextPosition;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/** One pass of the YAML parser through a text, with its faults in plain words. Not thread-safe. */
final class YamlEvents {

    /** Maximum nesting depth, the same as in the JSON codec. */
    private static final int DEPTH_MAX = 1000;

    /**
     * The parser copies the scalar that it is reading each time it fills its buffer. With a fixed number of fills, the time stays
     * proportional to the length of the text.
     */
    private static final int BUFFER_FILLS = 32;

    private static final int BUFFER_MIN = 1024;

    /** Building settings is a large part of parsing a short text, and a folder has thousands of those. */
    private static final LoadSettings FOR_SHORT_TEXTS = settings(BUFFER_MIN);

    private static final char NO_BREAK_SPACE = '\u00a0';

    /** The beginnings of the parser's problems that name only tokens of the syntax. */
    private static final List<String> WITHOUT_TEXT = List.of(
            "expected ',' or",
            "expected the node content",
            "could not find expected ':'",
            "found unexpected end of stream");

    private static final String UNREADABLE =
            "it cannot be read here; put a text with special characters into single quotes";

    private final String text;
    private final StreamReader reader;
    private final Iterator<Event> events;
    private int depth;

    YamlEvents(String text) {
        int buffer = text.length() / BUFFER_FILLS;
        LoadSettings settings = buffer <= BUFFER_MIN ? FOR_SHORT_TEXTS : settings(buffer);
        this.text = text;
        this.reader = new StreamReader(settings, text);
        this.events = new ParserImpl(settings, reader);
    }

    private static LoadSettings settings(int buffer) {
        return LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(buffer)
                .setVersionFunction(version -> version)
                .build();
    }

    /** Returns where an event begins. */
    static TextPosition start(Event event) {
        return position(event.getStartMark());
    }

    private static TextPosition position(Optional<Mark> mark) {
        return mark.map(at -> new TextPosition(at.getLine() + 1, at.getColumn() + 1))
                .orElse(new TextPosition(1, 1));
    }

    /** Returns the exception for a problem at an event. */
    static InvalidJsonException refused(Event event, String problem) {
        return new InvalidJsonException(start(event), problem);
    }

    /** Returns the exception for a problem at an event that quotes the text, with the same problem in words that do not. */
    static InvalidJsonException refused(Event event, String problem, String unquoted) {
        return new InvalidJsonException(start(event), problem, unquoted);
    }

    /** Refuses an event at which lists and mappings nest too deeply. */
    static void checkDepth(int depth, Event event) {
        if (depth > DEPTH_MAX) {
            throw refused(event, "lists and mappings nest deeper than " + DEPTH_MAX);
        }
    }

    /**
     * Returns the next event. The last one is the end of the stream.
     *
     * @throws InvalidJsonException if the text is not YAML, or nests too deeply
     */
    Event next() {
        Event event = parseNext();
        if (event instanceof CollectionStartEvent) {
            checkDepth(++depth, event);
        } else if (event instanceof CollectionEndEvent) {
            depth--;
        }
        return event instanceof ScalarEvent scalar ? withoutAddedBreak(scalar) : event;
    }

    /** Removes the line break that the parser adds to a block scalar whose last line ends the text without one. */
    private static ScalarEvent withoutAddedBreak(ScalarEvent scalar) {
        String value = scalar.getValue();
        boolean isBlock =
                scalar.getScalarStyle() == ScalarStyle.LITERAL || scalar.getScalarStyle() == ScalarStyle.FOLDED;
        if (!isBlock
                || !value.endsWith("\n")
                || scalar.getEndMark().orElseThrow().getColumn() == 0) {
            return scalar;
        }
        return new ScalarEvent(
                scalar.getAnchor(),
                scalar.getTag(),
                scalar.getImplicit(),
                value.substring(0, value.length() - 1),
                scalar.getScalarStyle(),
                scalar.getStartMark(),
                scalar.getEndMark());
    }

    private Event parseNext() {
        try {
            return events.next();
        } catch (MarkedYamlEngineException e) {
            Optional<Mark> mark = e.getProblemMark().or(e::getContextMark);
            int space = noBreakSpace(mark.map(Mark::getLine).orElse(0));
            throw new InvalidJsonException(
                    space < 0 ? position(mark) : TextPosition.of(text, space),
                    "not YAML: " + (space < 0 ? plain(e.getProblem(), true) : ForeignCharacter.problem(NO_BREAK_SPACE)),
                    "not YAML: "
                            + (space < 0 ? plain(e.getProblem(), false) : ForeignCharacter.problem(NO_BREAK_SPACE)),
                    e);
        } catch (ReaderException e) {
            throw new InvalidJsonException(
                    TextPosition.of(text, text.indexOf(e.getCodePoint())),
                    "not YAML: " + ForeignCharacter.problem(e.getCodePoint()),
                    "not YAML: " + ForeignCharacter.unquoted(e.getCodePoint()),
                    e);
        } catch (NumberFormatException e) {
            // The parser takes the digits of an escape for an int.
            String problem = "not YAML: this escape is not a valid character";
            throw new InvalidJsonException(position(reader.getMark()), problem, problem, e);
        } catch (YamlEngineException e) {
            String problem = "not YAML: " + UNREADABLE;
            throw new InvalidJsonException(position(reader.getMark()), problem, problem, e);
        }
    }

    /**
     * Returns where a no-break space is in a line or the one before; less than 0 if there is none. It looks like a space,
     * but is part of a text.
     */
    private int noBreakSpace(int line) {
        int start = 0;
        for (int i = 1; i < line; i++) {
            start = text.indexOf('\n', start) + 1;
        }
        int found = text.indexOf(NO_BREAK_SPACE, start);
        return found >= 0 && text.substring(start, found).lines().count() <= 2 ? found : -1;
    }

    /**
     * Says in plain words what the parser means by its most frequent problems.
     *
     * @param quotes whether the words may have parts of the text
     */
    private static String plain(@Nullable String problem, boolean quotes) {
        if (problem == null) {
            return "it cannot be read";
        }
        if (problem.contains("TAB")) {
            return "a tab cannot indent a line; use spaces";
        }
        if (problem.startsWith("found unknown escape")) {
            return (quotes ? problem : "found an unknown escape")
                    + "; write two backslashes, or put the text into single quotes";
        }
        if (problem.startsWith("expected <block end>")) {
            return "the indentation does not fit the lines above";
        }
        if (problem.startsWith("mapping values are not allowed")) {
            return "no value can begin here; put a text that has a colon and a space into quotes";
        }
        return quotes || WITHOUT_TEXT.stream().anyMatch(problem::startsWith) ? problem : UNREADABLE;
    }
}
