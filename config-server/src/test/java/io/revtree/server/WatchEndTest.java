package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.ConfigRoot;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches without a position, and watches whose branch is deleted. */
class WatchEndTest {

    private static final String WATCH = "/v1/watch?pattern=/devices/*";

    private final ServedNetwork network =
            new ServedNetwork(builder -> builder.withoutLogin("anna").beatMillis(20));

    @AfterEach
    void close() {
        network.close();
    }

    private HttpResponse<Stream<String>> watch(HttpRequest.Builder request) {
        return network.client.sendAsync(request.build(), BodyHandlers.ofLines()).join();
    }

    private String firstLine(HttpRequest.Builder request) {
        try (Stream<String> lines = watch(request).body()) {
            return lines.findFirst().orElseThrow();
        }
    }

    @Test
    void anEmptyPositionIsNone() {
        String first = "id: " + network.root.head().commit().id();
        network.root.remove("/devices/olt-02");
        String newest = "id: " + network.root.head().commit().id();

        assertThat(firstLine(network.to(WATCH).header("Last-Event-ID", ""))).isEqualTo(newest);
        assertThat(firstLine(network.to(WATCH + "&from="))).isEqualTo(newest);
        assertThat(firstLine(network.to(WATCH + "&from=main~1").header("Last-Event-ID", "")))
                .isEqualTo(first);
    }

    @Test
    void aStreamEndsWithAnEventWhenAnotherProcessDeletesItsBranch() {
        String start = network.root.branch("lab", "main").head().commit().id().toString();
        HttpRequest.Builder request = network.to(WATCH + "&branch=lab&from=" + start);
        Stream<String> lines = watch(request).body();

        try (ConfigRoot other = ConfigRoot.load(network.store)) {
            other.deleteBranch("lab");
        }

        List<String> all = CompletableFuture.supplyAsync(lines::toList, Thread.ofPlatform()::start)
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
        assertThat(all).endsWith("event: deleted", "data: {\"branch\":\"lab\"}", "");
        assertThat(watch(request).statusCode()).isEqualTo(404);
    }

    @Test
    void aDeletedBranchIsFoundAmongManyWatchedOnes() {
        List<Stream<String>> streams = IntStream.range(0, 40)
                .mapToObj(i -> network.root.branch("lab" + i, "main").name())
                .map(name -> watch(network.to(WATCH + "&branch=" + name)).body())
                .toList();

        network.root.deleteBranch("lab7");

        assertThat(CompletableFuture.supplyAsync(streams.get(7)::toList, Thread.ofPlatform()::start)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join())
                .contains("event: deleted");
        streams.forEach(Stream::close);
    }

    @Test
    void aCallEndsWithNotFoundWhenItsBranchIsDeleted() {
        network.root.branch("lab", "main");
        try (GrpcClient client = GrpcClient.of(network.server.uri())) {
            WatchRequest request = WatchRequest.newBuilder()
                    .setPattern("/devices/*")
                    .setBranch("lab")
                    .build();
            Iterator<WatchEvent> events = client.stream("Watch", request, WatchEvent.getDefaultInstance());
            assertThat(events.next().getPosition()).isNotEmpty();

            network.send("DELETE", "/v1/branches/lab", "", "");

            assertThatThrownBy(() -> events.forEachRemaining(event -> {}))
                    .hasMessageStartingWith("NOT_FOUND")
                    .hasMessageContaining("'lab'");
        }
    }
}
