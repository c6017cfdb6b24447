package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.store.tck.FaultyStore;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The health, the metrics and the retries of gRPC, also while the store is down. */
class GrpcOperatingTest {

    private static final String TREE = "revtree.v1.Tree";
    private static final GetRequest GET =
            GetRequest.newBuilder().setPath("/devices/olt-01").build();

    private final FaultyStore store = FaultyStore.over(ServedNetwork.memory(), 1);
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final ServedNetwork network =
            new ServedNetwork(store, builder -> builder.withoutLogin("anna").metrics(new ServerMetrics(registry)));
    private final GrpcClient client = GrpcClient.of(network.server.uri());

    @AfterEach
    void close() {
        client.close();
        network.close();
    }

    private static HealthCheckRequest of(String service) {
        return HealthCheckRequest.newBuilder().setService(service).build();
    }

    private ServingStatus health(String service) {
        return client.callService("grpc.health.v1.Health/Check", of(service), HealthCheckResponse.getDefaultInstance())
                .getStatus();
    }

    private static Iterator<HealthCheckResponse> watchHealth(GrpcClient client) {
        return client.streamService("grpc.health.v1.Health/Watch", of(TREE), HealthCheckResponse.getDefaultInstance());
    }

    /** Waits for lines of the metrics, since a call is counted after its response was sent. */
    private void awaitMetrics(String... lines) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!Stream.of(lines).allMatch(registry.scrape()::contains) && System.nanoTime() - deadline < 0) {
            Thread.onSpinWait();
        }
        assertThat(registry.scrape()).contains(lines);
    }

    @Test
    @Tag("ci")
    void theHealthOfTheTreeFollowsTheStoreAndThatOfTheProcessDoesNot() {
        Iterator<HealthCheckResponse> watch = watchHealth(client);
        assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);

        store.downFrom(1);

        assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
        assertThat(health(TREE)).isEqualTo(ServingStatus.NOT_SERVING);
        assertThat(health("")).isEqualTo(ServingStatus.SERVING);

        store.heal();

        assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);
    }

    @Test
    void aStoppingServerEndsTheWatchesOfItsHealth() {
        try (ServedNetwork patient =
                new ServedNetwork(builder -> builder.stopIdleMillis(60_000).stopMillis(120_000))) {
            CompletableFuture<Void> stop;
            try (GrpcClient watcher = GrpcClient.of(patient.server.uri())) {
                Iterator<HealthCheckResponse> watch = watchHealth(watcher);
                assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);

                stop = CompletableFuture.runAsync(patient.server::close, Thread.ofPlatform()::start);

                assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
                assertThatThrownBy(watch::next).hasMessage("UNAVAILABLE: the server stops");
            }
            stop.join();
        }
    }

    @Test
    void aClientRetriesWhileTheStoreIsDownAndTheMetricsHaveEachStatus() {
        client.call("Get", GET, Node.getDefaultInstance());
        assertThatThrownBy(() -> client.call("Invented", GET, Node.getDefaultInstance()))
                .hasMessageStartingWith("UNIMPLEMENTED");
        store.downFrom(1);

        assertThat(client.attempts("Get", GET)).isEqualTo(GrpcClient.ATTEMPTS_MAX);
        awaitMetrics(
                "revtree_server_grpc_calls_seconds_count{method=\"revtree.v1.Tree/Get\",status=\"OK\"} 1",
                "revtree_server_grpc_calls_seconds_count{method=\"revtree.v1.Tree/Get\",status=\"UNAVAILABLE\"} 3",
                "revtree_server_grpc_calls_seconds_count{method=\"other\",status=\"UNIMPLEMENTED\"} 1",
                "revtree_server_requests_seconds_count{method=\"POST\",route=\"grpc\",status=\"200\"} 5");
    }

    @Test
    void aClientRetriesACallThatWasNotAdmitted(@TempDir Path folder) {
        try (ServedNetwork guarded = new ServedNetwork(builder -> builder.tokens(new TokenFile(folder.resolve("t"))));
                GrpcClient nobody = GrpcClient.of(guarded.server.uri())) {
            assertThat(nobody.attempts("Get", GET)).isEqualTo(GrpcClient.ATTEMPTS_MAX);
        }
    }

    @Test
    void watchesEndWithTheConnectionOfTheirClient() {
        try (ServedNetwork beating = new ServedNetwork(
                builder -> builder.withoutLogin("anna").beatMillis(20).metrics(new ServerMetrics(registry)))) {
            try (GrpcClient watcher = GrpcClient.of(beating.server.uri())) {
                WatchRequest request =
                        WatchRequest.newBuilder().setPattern("/**").build();
                watcher.stream("Watch", request, WatchEvent.getDefaultInstance())
                        .next();
                watchHealth(watcher).next();
            }

            awaitMetrics(
                    "{method=\"revtree.v1.Tree/Watch\",status=\"CANCELLED\"} 1",
                    "{method=\"grpc.health.v1.Health/Watch\",status=\"CANCELLED\"} 1");
        }
    }

    @Test
    void aCallEndsOnceEvenIfItsConnectionFailsRightAfterTheTrailers() throws IOException {
        byte[] get = RawHttp2.framed(
                GetRequest.newBuilder().setPath("/devices/olt-01").build());
        for (int i = 0; i < 200; i++) {
            try (RawHttp2 raw = new RawHttp2(new Socket(
                    network.server.uri().getHost(), network.server.uri().getPort()))) {
                int stream = raw.begin("Get");
                raw.send(RawHttp2.DATA, RawHttp2.END, stream, get);
                raw.awaitEnd(stream);
                raw.send(RawHttp2.PING, 0, 0, new byte[1]); // too short
                raw.await(frame -> frame.type() == RawHttp2.GOAWAY);
            }
        }

        awaitMetrics("revtree_server_grpc_calls_seconds_count{method=\"revtree.v1.Tree/Get\",status=\"OK\"} 200");
    }
}
