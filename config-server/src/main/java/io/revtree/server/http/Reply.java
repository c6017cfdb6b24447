package io.revtree.server.http;

import io.revtree.Commit;
import io.revtree.service.json.RawJsonWriter;
import java.io.BufferedWriter;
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
public record Reply(
        int status, Map<String, String> headers, @Nullable String type, Content content) implements Answer {

    public static final String JSON = "application/json";

    public static final String YAML = "application/yaml";

    public static final String COMMIT = "Revtree-Commit";

    /** Without a buffer, each quote and comma would pass the encoder alone. */
    private static final int BUFFER_CHARS = 512;

    /** Writes the content of a response. */
    @FunctionalInterface
    public interface Content {
        void write(OutputStream out) throws IOException;
    }

    /** Writes JSON. */
    @FunctionalInterface
    public interface JsonContent {
        void write(RawJsonWriter out) throws IOException;
    }

    public static Reply json(JsonContent content) {
        return json(200, JSON, content);
    }

    /** Returns a JSON object with some members. */
    public static Reply object(JsonContent members) {
        return json(out -> {
            out.beginObject();
            members.write(out);
            out.endObject();
        });
    }

    public static Reply json(int status, String type, JsonContent content) {
        return new Reply(status, Map.of(), type, stream -> {
            Writer writer = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), BUFFER_CHARS);
            content.write(new RawJsonWriter(writer));
            writer.write('\n');
            writer.flush();
        });
    }

    public static Reply text(String type, String text) {
        return new Reply(200, Map.of(), type, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static Reply empty(int status) {
        return new Reply(status, Map.of(), null, out -> {});
    }

    public Reply with(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new Reply(status, more, type, content);
    }

    /** Returns this reply with an entity tag, which gets its quotes here. */
    public Reply tagged(String tag) {
        return with("ETag", '"' + tag + '"');
    }

    /** Returns this reply with the commit that it shows. */
    public Reply showing(Commit commit) {
        return with(COMMIT, commit.id().toString());
    }

    public Reply with(int otherStatus) {
        return new Reply(otherStatus, headers, type, content);
    }
}
