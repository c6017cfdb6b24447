package io.revtree.service.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Search for the position in a YAML text of a place such as {@code $.devices[3].vlan}. It does not follow aliases. */
final class YamlLocator {

    /** Stands for the length of a path that does not lead to the place. */
    private static final int ELSEWHERE = -1;

    /** A list or a mapping that has not ended yet. */
    private static final class Level {
        final boolean isList;

        /** The length of its path, with which the place begins. */
        final int matched;

        /** The number of elements so far, or of keys and values. */
        int count;

        @Nullable
        Event key;

        Level(boolean isList, int matched) {
            this.isList = isList;
            this.matched = matched;
        }
    }

    private YamlLocator() {}

    /** Returns the position of the innermost value that is the place or contains it. */
    static String find(String place, YamlEvents events) {
        Deque<Level> open = new ArrayDeque<>();
        Event found = events.next();
        int longest = 0;
        for (Event event = events.next(); event.getEventId() != Event.ID.StreamEnd; event = events.next()) {
            if (event instanceof CollectionEndEvent) {
                open.pop();
            } else if (event instanceof NodeEvent && !(open.isEmpty() && YamlDocument.isNull(event))) {
                int matched = open.isEmpty() ? "$".length() : step(place, open.element(), event);
                if (matched > longest) {
                    found = open.isEmpty() ? event : shown(open.element(), event);
                    longest = matched;
                }
                if (event instanceof CollectionStartEvent) {
                    open.push(new Level(event.getEventId() == Event.ID.SequenceStart, matched));
                }
            }
        }
        return YamlEvents.position(found);
    }

    /** Returns the event at which an error of a value is shown: its key, if the value begins on a later line. */
    private static Event shown(Level level, Event value) {
        return level.key != null && line(level.key) != line(value) ? level.key : value;
    }

    private static int line(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(0);
    }

    /** Takes the next element, key or value of a collection, and returns the length of its path. */
    private static int step(String place, Level level, Event event) {
        int position = level.count++;
        if (level.matched == ELSEWHERE) {
            return ELSEWHERE;
        }
        if (level.isList) {
            return follow(place, level.matched, "[" + position + "]");
        }
        if (position % 2 == 0) {
            level.key = event;
            return ELSEWHERE;
        }
        if (!(level.key instanceof ScalarEvent key)) {
            return ELSEWHERE;
        }
        return YamlTag.isMergeKey(key) ? level.matched : follow(place, level.matched, "." + key.getValue());
    }

    private static int follow(String place, int matched, String step) {
        int end = matched + step.length();
        boolean leadsThere =
                place.startsWith(step, matched) && (end == place.length() || ".[".indexOf(place.charAt(end)) >= 0);
        return leadsThere ? end : ELSEWHERE;
    }
}
