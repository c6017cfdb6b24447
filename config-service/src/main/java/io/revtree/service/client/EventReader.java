package io.revtree.service.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reader of server-sent events, in the form that Revtree writes them. Not thread-safe. */
final class EventReader {

    /**
     * One event.
     *
     * @param name its type; empty for one that only moves the position
     * @param id the position after it; empty if it has none
     * @param data its JSON
     */
    record Event(String name, String id, String data) {}

    private final InputStream in;

    EventReader(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /** Returns the next event; null at the end of the stream. An event that is cut off does not count. */
    @Nullable
    Event next() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = line(); line != null; line = line()) {
            if (line.isEmpty()) {
                return new Event(
                        fields.getOrDefault("event", ""),
                        fields.getOrDefault("id", ""),
                        fields.getOrDefault("data", ""));
            }
            String[] field = line.split(": ?", 2);
            if (field.length == 2 && field[0].matches("event|id|data")) {
                fields.put(field[0], field[1]);
            }
        }
        return null;
    }

    private @Nullable String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return null;
            }
            if (line.size() == Connection.ANSWER_BYTES_MAX) {
                throw Connection.tooLong();
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }
}
