package io.revtree.it.release;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One request of a conversation. {@code releases/README.md} describes its text.
 *
 * @param target the method and URL, or the method of a gRPC service
 * @param headers the headers, with a token
 * @param body the body, which may be empty
 * @param events the number of events, or of bytes of a binary answer, after which a watch is closed; 0 for other requests
 * @param free the members of the answer whose values are not promised
 */
record ScriptLine(String target, Map<String, String> headers, ByteString body, int events, Set<String> free) {

    /** Sentences for people, values that clients only send back, and times by the real clock. */
    private static final Set<String> ALWAYS_FREE =
            Set.of("detail", "warnings", "carries", "held_places", "etag", "ETag", "Set-Cookie", "left", "now");

    static ScriptLine parse(String line, ServedRelease server) {
        List<String> parts = List.of(server.expand(line).split(" \\| ", -1));
        Map<String, String> headers = new LinkedHashMap<>();
        ByteString body = ByteString.EMPTY;
        for (String part : parts.subList(1, parts.size())) {
            if (part.startsWith("{")) {
                body = ByteString.copyFromUtf8(part);
            } else if (part.startsWith("Text: ")) {
                body = ByteString.copyFromUtf8(part.substring("Text: ".length()).translateEscapes());
            } else if (part.startsWith("Bytes: ")) {
                body = ByteString.fromHex(part.substring("Bytes: ".length()));
            } else {
                String[] header = part.split(": ", 2);
                headers.put(header[0], header[1]);
            }
        }
        String caller = take(headers, "As", "ann");
        if (!caller.equals("nobody")) {
            headers.put("Authorization", "Bearer " + server.token(caller));
        }
        Set<String> free = new HashSet<>(ALWAYS_FREE);
        Optional.ofNullable(headers.remove("Free")).ifPresent(members -> free.addAll(List.of(members.split(", ", -1))));
        int events = Integer.parseInt(take(headers, "Events", "0"));
        return new ScriptLine(parts.get(0), headers, body, events, free);
    }

    private static String take(Map<String, String> headers, String name, String otherwise) {
        return Objects.requireNonNullElse(headers.remove(name), otherwise);
    }
}
