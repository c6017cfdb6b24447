package io.revtree.leaks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Everything that the product has stored, printed or answered, by the kind of place. Thread-safe. */
final class Evidence {

    enum Place {
        OBJECTS,
        STORE_FILES,
        BACKUP,
        EXPORTS,
        LOG,
        METRICS,
        EVENTS,
        STDOUT,
        STDERR,
        EXCEPTIONS,
        PREVIEWS,
        HTTP_ANSWERS,
        GRPC_ANSWERS,
        COMMIT_MESSAGES,
        TEMPORARY_FILES
    }

    private final Map<Place, Map<String, byte[]>> contents = new EnumMap<>(Place.class);

    private final StringBuilder recent = new StringBuilder();

    /** Returns all that was added since the last call, as text. */
    synchronized String takeRecent() {
        String text = recent.toString();
        recent.setLength(0);
        return text;
    }

    /** Returns the contents of a place by names that tell their origin. */
    synchronized Map<String, byte[]> at(Place place) {
        return contents.computeIfAbsent(place, _ -> new LinkedHashMap<>());
    }

    synchronized void add(Place place, String origin, byte[] content) {
        at(place).put(at(place).size() + ": " + origin, content);
        recent.append(new String(content, UTF_8));
    }

    void add(Place place, String origin, String content) {
        add(place, origin, content.getBytes(UTF_8));
    }

    void add(Place place, Map<String, byte[]> named) {
        named.forEach((origin, content) -> add(place, origin, content));
    }

    /** Adds an exception with all its causes, as a log would have it. */
    void add(String origin, Throwable fault) {
        StringWriter trace = new StringWriter();
        fault.printStackTrace(new PrintWriter(trace));
        add(Place.EXCEPTIONS, origin, trace.toString());
    }
}
