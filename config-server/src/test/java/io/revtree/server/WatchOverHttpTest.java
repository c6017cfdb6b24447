package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.revtree.examples.access.Device;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WatchOverHttpTest {

    private final ServedNetwork network = new ServedNetwork();

    @AfterEach
    void close() {
        network.close();
    }

    /** Reader of server-sent events. */
    private final class Events implements AutoCloseable {

        private final BufferedReader lines;
        private String lastId = "";

        Events(HttpRequest.Builder request) throws IOException, InterruptedException {
            HttpResponse<InputStream> response = network.client.send(request.build(), BodyHandlers.ofInputStream());
            assertThat(response.statusCode()).isEqualTo(200);
            lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
        }

        /** Returns the fields of the next event that has data. */
        Map<String, String> next() throws IOException {
            Map<String, String> fields = new HashMap<>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.isEmpty()) {
                    lastId = fields.getOrDefault("id", lastId);
                    if (fields.containsKey("data")) {
                        return fields;
                    }
                    fields.clear();
                } else if (!line.startsWith(":")) {
                    fields.put(line.split(": ", 2)[0], line.split(": ", 2)[1]);
                }
            }
            throw new IOException("the stream has ended");
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    private void vlan(int vlan) {
        network.patch("/v1/tree/devices/olt-01", "{\"vlan\": " + vlan + "}");
    }

    private static int vlan(Map<String, String> event) {
        return JsonParser.parseString(String.valueOf(event.get("data")))
                .getAsJsonObject()
                .getAsJsonArray("changes")
                .get(0)
                .getAsJsonObject()
                .getAsJsonObject("after")
                .get("vlan")
                .getAsInt();
    }

    @Test
    void aClientThatReconnectsMissesNothing() throws Exception {
        String last;
        try (Events events = new Events(network.to("/v1/watch?pattern=/devices/*"))) {
            vlan(1);
            assertThat(vlan(events.next())).isEqualTo(1);
            last = events.lastId;
        }
        vlan(2);
        vlan(3);
        try (Events events =
                new Events(network.to("/v1/watch?pattern=/devices/*").header("Last-Event-ID", last))) {
            assertThat(vlan(events.next())).isEqualTo(2);
            assertThat(vlan(events.next())).isEqualTo(3);
        }
    }

    @Test
    @Tag("ci")
    void aHeartBeatWhileAWatchBeginsDoublesNoEvent() throws IOException {
        try (ServedNetwork beating =
                new ServedNetwork(builder -> builder.withoutLogin("anna").beatMillis(0))) {
            for (int i = 0; i < 100; i++) {
                try (RawConnection watch = new RawConnection(beating.server.uri())) {
                    watch.request("GET /v1/watch?pattern=/devices/*").readTo("id: ");
                    for (String id : List.of("first-" + i, "second-" + i)) {
                        beating.root.add(
                                "/devices", Device.newBuilder().setId(id).build());
                        watch.readTo("data: ");
                        assertThat(watch.readTo("\n")).contains(id);
                    }
                }
            }
        }
    }

    @Test
    void aClientWhoseCommitIsUnknownReadsTheStateAgain() throws Exception {
        String unknown = "ab".repeat(32);
        try (Events events = new Events(network.to("/v1/watch?pattern=/devices/*&from=" + unknown))) {
            assertThat(events.next()).containsEntry("event", "state");
            vlan(1);
            assertThat(events.next()).containsEntry("event", "commit");
        }
    }

    @Test
    @Tag("ci")
    void aSlowClientGetsEveryCommitInTheEnd() throws Exception {
        String large = "x".repeat(100_000);
        try (Events events = new Events(network.to("/v1/watch?pattern=/devices/*"))) {
            for (int i = 1; i <= 60; i++) {
                network.patch(
                        "/v1/tree/devices/olt-01", "{\"vlan\": " + i + ", \"labels\": {\"a\": \"" + large + "\"}}");
            }
            for (int i = 1; i <= 60; i++) {
                assertThat(vlan(events.next())).isEqualTo(i);
            }
        }
    }

    @Test
    void aHeadRequestGetsTheHeadersAlone() throws IOException {
        try (RawConnection client = new RawConnection(network.server.uri())) {
            String answer = client.request("HEAD /v1/watch?pattern=/devices/*", "Connection: close")
                    .readAll();

            assertThat(answer).startsWith("HTTP/1.1 200 ").contains("text/event-stream");
        }
    }

    @Test
    void aPatternThatCannotMatchIsRefused() {
        assertThat(network.get("/v1/watch?pattern=/devcies/*").statusCode()).isEqualTo(404);
    }
}
