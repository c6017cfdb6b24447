package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.Commit;
import io.revtree.examples.access.Device;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ServerLoadTest {

    private static final String DEVICE = "/v1/tree/devices/olt-01";
    private static final int WRITERS = 200;

    private final ServedNetwork network = new ServedNetwork();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AfterEach
    void close() {
        network.close();
    }

    /** Sends one patch of the same node for each writer, all at once. */
    private List<HttpResponse<String>> patchAtOnce(IntFunction<String> body, String... headers) {
        List<CompletableFuture<HttpResponse<String>>> sent = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            HttpRequest.Builder request = network.to(DEVICE)
                    .header("Content-Type", "application/merge-patch+json")
                    .method("PATCH", BodyPublishers.ofString(body.apply(i)));
            if (headers.length > 0) {
                request.headers(headers);
            }
            sent.add(client.sendAsync(request.build(), BodyHandlers.ofString()));
        }
        return sent.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void writersOfOneNodeLoseNothing() {
        List<HttpResponse<String>> answers = patchAtOnce(i -> "{\"labels\": {\"w" + i + "\": \"" + i + "\"}}");

        assertThat(answers).extracting(HttpResponse::statusCode).containsOnly(200);
        assertThat(network.root.refresh().get("/devices/olt-01", Device.class).getLabelsMap())
                .hasSize(WRITERS);
    }

    @Test
    void writersOfOneFieldEachGetACommitOfTheirOwn() {
        List<HttpResponse<String>> answers = patchAtOnce(i -> "{\"vlan\": " + (100 + i) + "}");

        assertThat(answers).extracting(HttpResponse::statusCode).containsOnly(200);
        try (Stream<Commit> log = network.root.refresh().log()) {
            assertThat(log.map(commit -> commit.id().toString()))
                    .containsAll(answers.stream()
                            .map(answer -> json(answer).get("id").getAsString())
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void ofWritersThatReadTheSameOneWins() {
        String tag = network.get(DEVICE).headers().firstValue("ETag").orElseThrow();
        List<HttpResponse<String>> answers = patchAtOnce(i -> "{\"vlan\": " + (100 + i) + "}", "If-Match", tag);

        assertThat(answers).extracting(HttpResponse::statusCode).containsOnly(200, 412);
        assertThat(answers).filteredOn(answer -> answer.statusCode() == 200).hasSize(1);
    }

    private static long nativeBufferBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    /** Together the watchers would need more memory than tests have, if each had a copy of the event. */
    @Test
    void watchersThatReadNothingShareTheMemoryOfTheirEvents() throws IOException {
        List<RawConnection> watches = new ArrayList<>();
        try {
            for (int i = 0; i < WRITERS; i++) {
                watches.add(new RawConnection(network.server.uri()).request("GET /v1/watch?pattern=/devices/*"));
                watches.get(i).readTo("id: ");
            }
            long nativeBytes = nativeBufferBytes();
            String text = "x".repeat(16 << 20);
            network.root.add(
                    "/devices",
                    Device.newBuilder().setId("large").putLabels("text", text).build());

            RawConnection last = watches.get(WRITERS - 1);
            last.readTo("event: commit");
            assertThat(nativeBufferBytes() - nativeBytes)
                    .as("bytes copied for sockets")
                    .isLessThan(text.length());
            assertThat(network.get(DEVICE).statusCode()).isEqualTo(200);
        } finally {
            for (RawConnection watch : watches) {
                watch.close();
            }
        }
    }

    @Test
    void watchesOfTheStoreLeaveRoomForOtherCalls() throws IOException {
        KvStore store = ServedNetwork.memory();
        List<RawConnection> watches = new ArrayList<>();
        try (ServedNetwork open =
                new ServedNetwork(store, builder -> builder.withoutLogin("anna").store(store))) {
            for (int i = 0; i < WRITERS; i++) {
                watches.add(new RawConnection(open.server.uri())
                        .request("POST /v1/store/watch", "Content-Length: 4")
                        .send("\0\0\0\0"));
                assertThat(watches.get(i).status()).isEqualTo(i < 40 ? 200 : 503);
            }

            assertThat(open.send("POST", "/v1/store/limits", "", "").statusCode())
                    .isEqualTo(200);
        } finally {
            for (RawConnection watch : watches) {
                watch.close();
            }
        }
    }

    @Test
    void aThousandWatchesNeedNoThreadsOfTheirOwn() throws IOException {
        List<RawConnection> watches = new ArrayList<>();
        try {
            int threads = Thread.activeCount();
            for (int i = 0; i < 1_000; i++) {
                watches.add(new RawConnection(network.server.uri()).request("GET /v1/watch?pattern=/devices/*"));
                watches.get(i).readTo("id: ");
            }
            assertThat(Thread.activeCount() - threads).isLessThan(100);

            network.patch(DEVICE, "{\"vlan\": 9}");
            for (RawConnection watch : watches) {
                watch.readTo("event: commit");
            }
        } finally {
            for (RawConnection watch : watches) {
                watch.close();
            }
        }
    }
}
