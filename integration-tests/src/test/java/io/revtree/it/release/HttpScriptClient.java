package io.revtree.it.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the lines of a script over HTTP. */
final class HttpScriptClient implements Client {

    /** The headers that clients read. */
    private static final List<String> HEADERS =
            List.of("Content-Type", "ETag", "Location", "Set-Cookie", "WWW-Authenticate");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI server;

    HttpScriptClient(URI server) {
        this.server = server;
    }

    @Override
    public JsonObject send(ScriptLine line) throws IOException, InterruptedException {
        String[] target = line.target().split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + target[1]))
                .method(target[0], BodyPublishers.ofByteArray(line.body().toByteArray()));
        if (!line.body().isEmpty()) {
            request.header("Content-Type", "application/" + (target[0].equals("PATCH") ? "merge-patch+json" : "json"));
        }
        line.headers().forEach(request::setHeader);
        HttpResponse<InputStream> response = client.send(request.build(), BodyHandlers.ofInputStream());

        JsonObject answer = new JsonObject();
        answer.addProperty("status", response.statusCode());
        HEADERS.forEach(name -> response.headers().firstValue(name).ifPresent(text -> answer.addProperty(name, text)));
        // Only revealed secrets promise how they are cached.
        if (target[1].contains("reveal=true") && response.statusCode() == 200) {
            response.headers().firstValue("Cache-Control").ifPresent(text -> answer.addProperty("Cache-Control", text));
        }
        try (InputStream body = response.body()) {
            answer.add(
                    "body", body(response.headers().firstValue("Content-Type").orElse(""), body, line.events()));
        }
        return answer;
    }

    private static JsonElement body(String type, InputStream body, int events) throws IOException {
        if (type.equals("application/octet-stream")) {
            return new JsonPrimitive(
                    HexFormat.of().formatHex(events == 0 ? body.readAllBytes() : body.readNBytes(events)));
        }
        if (type.startsWith("application/vnd.revtree.live")) {
            return frames(new DataInputStream(body), events);
        }
        Stream<String> lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8)).lines();
        if (type.startsWith("text/event-stream")) {
            return events(lines.iterator(), events);
        }
        String text = lines.collect(Collectors.joining("\n"));
        return type.contains("json") ? JsonParser.parseString(text) : new JsonPrimitive(text);
    }

    /** Reads the frames of a live value, and passes over those of unknown kinds, as clients do. */
    private static JsonArray frames(DataInputStream body, int count) throws IOException {
        JsonArray frames = new JsonArray();
        while (frames.size() < count) {
            String kind = Character.toString(body.readUnsignedByte());
            String content = HexFormat.of().formatHex(body.readNBytes(body.readInt()));
            if ("TVH".contains(kind)) {
                JsonObject frame = new JsonObject();
                frame.addProperty(kind, content);
                frames.add(frame);
            }
        }
        return frames;
    }

    /** Reads server-sent events, and passes over those without data, as browsers do. */
    private static JsonArray events(Iterator<String> lines, int count) {
        JsonArray events = new JsonArray();
        JsonObject event = new JsonObject();
        while (events.size() < count && lines.hasNext()) {
            String[] field = lines.next().split(": ", 2);
            if (field[0].equals("data")) {
                event.add("data", JsonParser.parseString(field[1]));
            } else if (field[0].equals("event") || field[0].equals("id")) {
                event.addProperty(field[0], field[1]);
            } else if (field.length == 1) {
                if (event.has("data")) {
                    events.add(event);
                }
                event = new JsonObject();
            }
        }
        return events;
    }
}
