package io.revtree.server;

import static io.revtree.server.ServedNetwork.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Any;
import io.revtree.examples.access.Device;
import io.revtree.store.tck.FaultyStore;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.FindRequest;
import io.revtree.v1.TreeProtos.FindResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests that compete for the memory of a server that believes in a heap of 8 MiB. */
class MemoryBudgetTest {

    private static final long HEAP_BYTES = 8 << 20;
    private static final long LONG_WAIT_MILLIS = 600_000;
    private static final String DEVICE = "/v1/tree/devices/olt-01";
    private static final String PATCH = "application/merge-patch+json";

    /** Fits the memory for work once, but not twice. */
    private static final String LARGE = "{\"vendor\": \"" + "x".repeat(200_000) + "\"}";

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);

    private ServedNetwork serve(long waitMillis) {
        return new ServedNetwork(store, builder -> builder.withoutLogin("anna").memory(HEAP_BYTES, waitMillis));
    }

    private static CompletableFuture<HttpResponse<String>> patchLater(ServedNetwork network, String body) {
        HttpRequest request = network.to(DEVICE)
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", PATCH)
                .method("PATCH", BodyPublishers.ofString(body))
                .build();
        return network.client.sendAsync(request, BodyHandlers.ofString());
    }

    @Test
    void aRequestThatCanNeverFitIsToldWhatHelps() {
        try (ServedNetwork network = serve(LONG_WAIT_MILLIS)) {
            HttpResponse<String> refused = network.patch(DEVICE, "{\"labels\": [" + "0,".repeat(10_000) + "0]}");

            assertThat(refused.statusCode()).isEqualTo(413);
            assertThat(json(refused).get("detail").getAsString()).contains("3 MiB", "smaller requests", "-Xmx");
        }
    }

    @Test
    @Tag("ci")
    void requestsThatDoNotFitTogetherAllSucceed() {
        try (ServedNetwork network = serve(LONG_WAIT_MILLIS)) {
            List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                answers.add(patchLater(network, LARGE));
            }

            assertThat(answers).allMatch(answer -> answer.join().statusCode() == 200);
        }
    }

    @Test
    void aRequestThatWaitsForTooLongIsRefusedAndSmallOnesPass() {
        try (ServedNetwork network = serve(1)) {
            CompletableFuture<Void> working = new CompletableFuture<>();
            CompletableFuture<Void> resumed = new CompletableFuture<>();
            store.before(FaultyStore.Call.PUBLISH, 1, () -> {
                working.complete(null);
                resumed.join();
            });
            CompletableFuture<HttpResponse<String>> first = patchLater(network, LARGE);
            working.join();

            HttpResponse<String> second = network.patch(DEVICE + "?dry_run", LARGE);
            HttpResponse<String> small = network.patch(DEVICE + "?dry_run", "{\"vlan\": 1}");
            resumed.complete(null);

            assertThat(second.statusCode()).isEqualTo(503);
            assertThat(second.headers().firstValue("Retry-After")).isPresent();
            assertThat(small.statusCode()).isEqualTo(200);
            assertThat(first.join().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aSmallEditOfALargeNodeWaitsForMemoryButIsNeverTooLarge() {
        try (ServedNetwork network = serve(1);
                GrpcClient grpc = GrpcClient.of(network.server.uri())) {
            network.root.add(
                    "/devices",
                    Device.newBuilder()
                            .setId("large")
                            .setVendor("x".repeat(100_000))
                            .build());
            CompletableFuture<Void> working = new CompletableFuture<>();
            CompletableFuture<Void> resumed = new CompletableFuture<>();
            store.before(FaultyStore.Call.PUBLISH, 1, () -> {
                working.complete(null);
                resumed.join();
            });
            CompletableFuture<HttpResponse<String>> first = patchLater(network, LARGE);
            working.join();
            String edits = "{\"edits\": [{\"op\": \"patch\", \"value\": {}, \"path\": \"/devices/large\"}]}";
            CommitRequest commit = CommitRequest.newBuilder()
                    .setDryRun(true)
                    .addEdits(Edit.newBuilder()
                            .setPath("/devices/large")
                            .setPatch(Any.pack(Device.newBuilder().setVlan(1).build())))
                    .build();

            List<HttpResponse<String>> answers = List.of(
                    network.patch("/v1/tree/devices/large?dry_run", "{}"),
                    network.patch("/v1/tree?path=/devices/large&dry_run", "{}"),
                    network.send("POST", "/v1/commits?dry_run", "application/json", edits));
            Throwable called = catchThrowable(() -> grpc.callWithBytes("Commit", commit.toByteArray()));
            resumed.complete(null);

            assertThat(answers).extracting(HttpResponse::statusCode).containsOnly(503);
            assertThat(called).hasMessageContaining("UNAVAILABLE");
            assertThat(first.join().statusCode()).isEqualTo(200);
            HttpResponse<String> alone;
            do { // the first request gives its memory back just after its answer
                alone = network.patch("/v1/tree/devices/large", "{\"vlan\": 1}");
            } while (alone.statusCode() == 503);
            assertThat(alone.statusCode()).isEqualTo(200);
        }
    }

    @Test
    void clientsThatStopInLongBodiesHoldUpNoShortOneAndLeaveTheirRoom() throws IOException {
        try (ServedNetwork network = serve(LONG_WAIT_MILLIS)) {
            for (int round = 0; round < 3; round++) {
                try (RawConnection first = new RawConnection(network.server.uri());
                        RawConnection second = new RawConnection(network.server.uri())) {
                    for (RawConnection client : List.of(first, second)) {
                        client.request("PATCH " + DEVICE, "Content-Type: " + PATCH, "Content-Length: 500000")
                                .send(" ".repeat(70_000));
                    }

                    assertThat(network.patch(DEVICE, "{\"vlan\": 1}").statusCode())
                            .isEqualTo(200);
                }
            }

            assertThat(network.patch(DEVICE, LARGE).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void parametersCountToo() {
        try (ServedNetwork network = serve(LONG_WAIT_MILLIS)) {
            assertThat(network.get(DEVICE + "?" + "a&".repeat(3_000)).statusCode())
                    .isEqualTo(503);
            assertThat(network.get(DEVICE).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void onlyCommitTakesLargeMessages() {
        try (ServedNetwork network = new ServedNetwork();
                GrpcClient client = GrpcClient.of(network.server.uri())) {
            FindRequest find = FindRequest.newBuilder()
                    .addAllWhere(Collections.nCopies(100_000, "a"))
                    .build();

            assertThatThrownBy(() -> client.call("Find", find, FindResponse.getDefaultInstance()))
                    .hasMessageContainingAll("RESOURCE_EXHAUSTED", "only Commit");
        }
    }

    @Test
    @Tag("ci")
    void aCommitIsAnsweredAlsoWhileOthersUseAllPermitsForLongResponses() throws IOException {
        List<RawConnection> readers = new ArrayList<>();
        try (ServedNetwork network = new ServedNetwork()) {
            network.root.add(
                    "/devices",
                    Device.newBuilder()
                            .setId("large")
                            .setVendor("x".repeat(1 << 20))
                            .build());
            for (int i = 0; i < 5; i++) {
                network.root.add(
                        "/devices",
                        ((Device) network.root.get("/devices/large"))
                                .toBuilder().setId("large-" + i).build());
            }
            int status;
            do {
                readers.add(new RawConnection(network.server.uri()));
                status = readers.get(readers.size() - 1)
                        .request("GET /v1/tree/devices")
                        .status();
            } while (status == 200);

            HttpResponse<String> answer = network.patch(DEVICE, "{\"vendor\": \"" + "y".repeat(300_000) + "\"}");

            assertThat(answer.statusCode()).isEqualTo(200);
            for (RawConnection reader : readers) {
                reader.close();
            }
        }
    }

    @Test
    void requestsBeyondThoseThatTheHeapHasRoomForAreReset() throws IOException {
        try (ServedNetwork network = serve(LONG_WAIT_MILLIS);
                RawHttp2 client = new RawHttp2(new Socket(
                        network.server.uri().getHost(), network.server.uri().getPort()))) {
            for (int i = 0; i <= HEAP_BYTES / (16 << 10); i++) {
                client.begin("Get");
            }

            assertThat(client.await(frame -> frame.stream() > 0).type()).isEqualTo(RawHttp2.RST_STREAM);
        }
    }
}
