package io.revtree.server;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Response to a request. Its content is written while it is sent, so that it can be of any size.
 *
 * @param status the status code
 * @param headers further headers
 * @param type the media type of the content; null if there is none
 * @param content writes the content
 */
record Reply(
        int status, Map<String, String> headers, @Nullable String type, Content content) implements Answer {

    static final String JSON = "application/json";

    /** Writes the content of a response. */
    @FunctionalInterface
    interface Content {
        void write(OutputStream out) throws IOException;
    }

    /** Writes JSON. */
    @FunctionalInterface
    interface JsonContent {
        void write(JsonWriter out) throws IOException;
    }

    static Reply json(JsonContent content) {
        return json(200, JSON, content);
    }

    static Reply json(int status, String type, JsonContent content) {
        return new Reply(status, Map.of(), type, stream -> {
            Writer writer = new OutputStreamWriter(stream, StandardCharsets.UTF_8);
            JsonWriter out = new JsonWriter(writer);
            content.write(out);
            writer.write('\n');
            writer.flush();
        });
    }

    static Reply text(String type, String text) {
        return new Reply(200, Map.of(), type, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    static Reply empty(int status) {
        return new Reply(status, Map.of(), null, out -> {});
    }

    Reply with(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new Reply(status, more, type, content);
    }

    Reply with(int otherStatus) {
        return new Reply(otherStatus, headers, type, content);
    }
}
