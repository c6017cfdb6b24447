package io.revtree.server;

import static io.revtree.server.RawHttp2.DATA;
import static io.revtree.server.RawHttp2.END;
import static io.revtree.server.RawHttp2.RST_STREAM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.revtree.ConfigTransaction;
import io.revtree.examples.access.Device;
import io.revtree.v1.TreeProtos.Change;
import io.revtree.v1.TreeProtos.DiffRequest;
import io.revtree.v1.TreeProtos.GetRequest;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of gRPC that do not read, leave, or send what they should not. */
class GrpcLimitsTest {

    private static final String REFLECTION = "grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
    private static final DiffRequest DIFF =
            DiffRequest.newBuilder().setFrom("main~1").build();
    private static final byte[] GET =
            RawHttp2.framed(GetRequest.newBuilder().setPath("/devices/olt-01").build());
    private static final byte[] QUESTION = RawHttp2.framed(ServerReflectionRequest.newBuilder()
            .setListServices("x".repeat(1_000))
            .build());

    private final ServedNetwork network = new ServedNetwork();
    private final GrpcClient client = GrpcClient.of(network.server.uri());
    private final RawHttp2 raw;

    GrpcLimitsTest() throws IOException {
        raw = new RawHttp2(
                new Socket(network.server.uri().getHost(), network.server.uri().getPort()));
    }

    @AfterEach
    void close() throws IOException {
        raw.close();
        client.close();
        network.close();
    }

    /** Sends the message of a call, and returns whether a message answers it. */
    private boolean isAnswered(int stream, byte[] message) throws IOException {
        raw.send(DATA, END, stream, message);
        return raw.await(frame -> frame.stream() == stream && (frame.type() == DATA || (frame.flags() & END) != 0))
                        .type()
                == DATA;
    }

    private void commitLongDiff() {
        try (ConfigTransaction transaction = network.root.begin()) {
            for (int i = 0; i < 20; i++) {
                transaction.add(
                        "/devices",
                        Device.newBuilder()
                                .setId("large-" + i)
                                .setVendor("x".repeat(20_000))
                                .build());
            }
            transaction.commit();
        }
    }

    @Test
    void aLongDiffArrivesWhole() {
        commitLongDiff();
        List<Change> changes = new ArrayList<>();

        client.stream("Diff", DIFF, Change.getDefaultInstance()).forEachRemaining(changes::add);

        assertThat(changes).hasSize(20);
    }

    @Test
    void callsThatAreCancelledWhileTheyWaitForTheirClientGiveTheirPlacesBack() throws IOException {
        commitLongDiff();
        for (int i = 0; i < 110; i++) { // more than there are places
            int stream = raw.begin("Diff");
            assertThat(isAnswered(stream, RawHttp2.framed(DIFF))).isTrue();
            raw.send(RST_STREAM, 0, stream, RawHttp2.number(8));
        }

        assertThat(isAnswered(raw.begin("Get"), GET)).isTrue();
    }

    @Test
    void callsThatWaitForTheirClientLeaveThePlacesOfWritesFree() throws IOException {
        commitLongDiff();
        for (int i = 0; i < 50; i++) {
            int stream = raw.begin("Diff");
            raw.send(DATA, END, stream, RawHttp2.framed(DIFF));
            raw.await(frame -> frame.stream() == stream && frame.type() == RawHttp2.HEADERS);
        }

        assertThat(network.patch("/v1/tree/devices/olt-01", "{\"vlan\": 9}").statusCode())
                .isEqualTo(200);
    }

    @Test
    void malformedMetadataIsPassedOver() throws IOException {
        int stream = raw.beginAt("/revtree.v1.Tree/Get", "trace-bin", "?", "grpc-timeout", "soon");

        raw.send(DATA, END, stream, GET);

        assertThat(raw.await(frame -> frame.stream() == stream && frame.type() == DATA)
                        .content())
                .contains("olt-01", "access.Device");
    }

    @Test
    void aLongQuestionOfReflectionIsRefused() {
        ServerReflectionRequest question = ServerReflectionRequest.newBuilder()
                .setListServices("x".repeat(5_000))
                .build();

        assertThatThrownBy(() -> client.compressing("gzip")
                        .ask(REFLECTION, question, ServerReflectionResponse.getDefaultInstance()))
                .hasMessageContaining("RESOURCE_EXHAUSTED");
    }

    @Test
    void endlessQuestionsOfReflectionAreCutOff() throws IOException {
        int stream = raw.beginAt("/" + REFLECTION);

        raw.send(100, DATA, 0, stream, QUESTION);

        raw.await(frame -> frame.stream() == stream && (frame.type() == RST_STREAM || (frame.flags() & END) != 0));
        assertThat(isAnswered(raw.begin("Get"), GET)).isTrue();
    }

    /** The client's leaving races with the server's GOAWAY, so the test has many rounds. */
    @Test
    @Tag("ci")
    void aClientThatLeavesAtThatMomentDoesNotHoldUpTheStop() throws IOException {
        for (int round = 0; round < 100; round++) {
            RevtreeServer server = RevtreeServer.builder(network.root)
                    .withoutLogin("anna")
                    .port(0)
                    .stopMillis(600_000)
                    .start();
            CompletableFuture<Void> stop;
            try (Socket socket = new Socket(server.uri().getHost(), server.uri().getPort());
                    RawHttp2 leaving = new RawHttp2(socket)) {
                socket.setSoLinger(true, 0);
                leaving.send(DATA, END, leaving.begin("Get"), GET);
                leaving.await(frame -> frame.type() == DATA);
                stop = CompletableFuture.runAsync(server::close, Thread.ofPlatform()::start);
            }

            assertThat(stop).as("round %d", round).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void anIdleCallOfReflectionDoesNotHoldUpTheStop() throws IOException {
        try (ServedNetwork patient = new ServedNetwork(
                        builder -> builder.withoutLogin("anna").stopMillis(600_000));
                RawHttp2 idle = new RawHttp2(new Socket(
                        patient.server.uri().getHost(), patient.server.uri().getPort()))) {
            idle.send(DATA, 0, idle.beginAt("/" + REFLECTION), QUESTION);
            idle.await(frame -> frame.type() == DATA);

            assertThat(CompletableFuture.runAsync(patient.server::close, Thread.ofPlatform()::start))
                    .succeedsWithin(Duration.ofMinutes(2));
        }
    }
}
