package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.revtree.Schema;
import io.revtree.examples.access.Device;
import io.revtree.server.DenseBodies.Shape;
import io.revtree.server.grpc.MessageCost;
import io.revtree.server.http.JsonCost;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.SchemaCosts;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.Edit;
import io.revtree.v1.TreeProtos.WatchEvent;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server in a JVM with 256 MiB that ends when its heap is full. Only the full tier sends all kinds of requests at the bound.
 */
@Tag("ci")
class SmallHeapTest {

    private static final long BOUND = new MemoryBudget(256 << 20, 0, Server::new).workBytesMax();
    private static final SchemaCosts TYPES = new SchemaCosts(Schema.of(SmallHeapServer.NETWORK));

    private final Process server =
            ChildJvm.start(List.of("-Xmx256m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"), SmallHeapServer.class);
    private final URI uri = URI.create(server.inputReader().readLine());
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final GrpcClient grpc = GrpcClient.of(uri);
    private final ExecutorService clients = Executors.newCachedThreadPool();

    SmallHeapTest() throws IOException {}

    @AfterEach
    void close() {
        clients.shutdownNow();
        grpc.close();
        server.destroyForcibly();
    }

    static Stream<Shape> shapes() {
        String chosen = Integer.getInteger("revtree.rounds", 1) >= 16 ? ".*" : "zeros|gRPC: child messages with keys";
        return DenseBodies.all().stream().filter(shape -> shape.name().matches(chosen));
    }

    private static long cost(Shape shape, int values) {
        byte[] body = shape.body().apply(values);
        return shape.isGrpc()
                ? MessageCost.of(body, 0, CommitRequest.getDescriptor(), TYPES::named)
                : JsonCost.of(body, TYPES);
    }

    /** Returns a body whose cost is about a multiple of the bound. */
    private static byte[] body(Shape shape, double times) {
        long perThousand = cost(shape, 3_000) - cost(shape, 2_000);
        return shape.body().apply((int) (times * BOUND * 1_000 / perThousand));
    }

    private String send(Shape shape, byte[] body) throws IOException, InterruptedException {
        if (shape.isGrpc()) {
            return call(grpc, "Commit", body);
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(uri + shape.path()))
                .header("Content-Type", shape.type())
                .method(shape.method(), BodyPublishers.ofByteArray(body))
                .build();
        int status = http.send(request, BodyHandlers.discarding()).statusCode();
        return status == 413 ? "too large" : status < 500 ? "read" : String.valueOf(status);
    }

    private static String call(GrpcClient client, String method, byte[] message) {
        try {
            client.callWithBytes(method, message);
            return "read";
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            return code == Status.Code.RESOURCE_EXHAUSTED
                    ? "too large"
                    : code == Status.Code.INVALID_ARGUMENT ? "read" : e.toString();
        }
    }

    private List<String> atOnce(List<Callable<String>> requests) throws Exception {
        List<String> outcomes = new ArrayList<>();
        for (Future<String> outcome : clients.invokeAll(requests)) {
            outcomes.add(outcome.get());
        }
        assertThat(server.isAlive()).isTrue();
        return outcomes;
    }

    @ParameterizedTest
    @MethodSource("shapes")
    void requestsBelowTheBoundTakeTurnsAndOneAboveItIsRefused(Shape shape) throws Exception {
        byte[] below = body(shape, 0.95);
        byte[] above = body(shape, 1.05);
        List<Callable<String>> requests = new ArrayList<>(Collections.nCopies(4, () -> send(shape, below)));
        requests.add(() -> send(shape, above));

        assertThat(atOnce(requests)).containsExactly("read", "read", "read", "read", "too large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Plan", "Apply"})
    @Tag("full")
    void foldersBelowTheBoundTakeTurnsAndOneAboveItIsRefused(String method) throws Exception {
        long perThousand = MessageCost.of(folder(1_000), 0, TreeProtos.ApplyRequest.getDescriptor(), TYPES::named);
        byte[] below = folder(950 * BOUND / perThousand);
        byte[] above = folder(1_050 * BOUND / perThousand);
        List<Callable<String>> requests = new ArrayList<>(Collections.nCopies(2, () -> {
            grpc.callWithBytes(method, below);
            return "answered";
        }));
        requests.add(() -> call(grpc, method, above));

        assertThat(atOnce(requests)).containsExactly("answered", "answered", "too large");
    }

    private static byte[] folder(long files) {
        TreeProtos.ApplyRequest.Builder folder =
                TreeProtos.ApplyRequest.newBuilder().setName("config").addPatterns("/devices/*");
        for (int i = 0; i < files; i++) {
            String id = String.valueOf(100_000 + i);
            folder.addFilesBuilder()
                    .setPath("/devices/" + id)
                    .setValue(Any.pack(Device.newBuilder().setId(id).build()));
        }
        return folder.build().toByteArray();
    }

    @Test
    @Tag("full")
    void manyRequestsThatCanNeverFitAreRefused() throws Exception {
        List<Callable<String>> requests = new ArrayList<>();
        for (Shape shape : DenseBodies.all()) {
            byte[] body = body(shape, 1.1);
            requests.add(() -> send(shape, body));
        }
        Shape zeros = DenseBodies.all().get(0);
        byte[] longest = ("[" + "0,".repeat(7_000_000) + "0]").getBytes(StandardCharsets.UTF_8);
        requests.addAll(Collections.nCopies(20, () -> send(zeros, longest)));
        byte[] emptyEdits = new byte[15_000_000];
        for (int i = 0; i < emptyEdits.length; i += 2) {
            emptyEdits[i] = 0x0a;
        }
        for (String method :
                List.of("Commit", "Commit", "Commit", "Commit", "Plan", "Apply", "Find", "Merge", "Watch")) {
            requests.add(() -> call(grpc, method, emptyEdits));
            requests.add(() -> call(grpc.compressing("gzip"), method, emptyEdits));
        }

        assertThat(atOnce(requests)).containsOnly("too large");
    }

    @Test
    void watchersThatDoNotReadNeitherFillTheHeapWithALargeEventNorDelayOthers() throws IOException {
        WatchRequest watch = WatchRequest.newBuilder().setPattern("/devices/*").build();
        Device large = Device.newBuilder()
                .setId("large")
                .setVendor("x".repeat(2 << 20))
                .build();
        CommitRequest commit = CommitRequest.newBuilder()
                .addEdits(Edit.newBuilder().setPath("/devices").setAdd(Any.pack(large)))
                .build();
        int watches = 200;
        try (RawHttp2 stalled = new RawHttp2(new Socket(uri.getHost(), uri.getPort()))) {
            for (int i = 0; i < watches; i++) {
                int stream = stalled.begin("Watch");
                stalled.send(RawHttp2.DATA, RawHttp2.END, stream, RawHttp2.framed(watch));
                stalled.await(frame -> frame.stream() == stream && frame.type() == RawHttp2.DATA);
            }

            Iterator<WatchEvent> reading = grpc.stream("Watch", watch, WatchEvent.getDefaultInstance());
            assertThat(reading.next().hasCommit()).isFalse();

            assertThat(call(grpc, "Commit", commit.toByteArray())).isEqualTo("read");

            WatchEvent event = reading.next();
            while (event.getEventCase() == WatchEvent.EventCase.EVENT_NOT_SET) {
                event = reading.next();
            }
            assertThat(event.getCommit().getChanges(0).getAfter()).isEqualTo(Any.pack(large));
            // The reader has not had to wait until the server gave the others up.
            stalled.send(RawHttp2.PING, 0, 0, new byte[8]);
            assertThat(stalled.await(frame -> frame.type() == RawHttp2.PING || frame.type() == RawHttp2.RST_STREAM)
                            .type())
                    .isEqualTo(RawHttp2.PING);
        }
        assertThat(server.isAlive()).isTrue();
    }

    @Test
    void theLargestBatchesOfTheStoreTakeTurns() throws Exception {
        try (KvStore store = KvStores.open(uri + "?requestTimeout=10m")) {
            byte[] blob = new byte[1 << 18];
            Map<BlobId, byte[]> batch = new HashMap<>();
            while ((batch.size() + 1L) * blob.length <= store.limits().batchBytesMax()) {
                batch.put(
                        BlobId.of(ByteBuffer.allocate(BlobId.BYTES)
                                .putInt(batch.size())
                                .array()),
                        blob);
            }
            Callable<String> write = () -> {
                store.writeBlobs(batch);
                return "written";
            };

            assertThat(atOnce(Collections.nCopies(8, write))).containsOnly("written");
        }
    }

    @Test
    @Tag("full")
    void threeThousandConnectionsThatAreUsedAgainFit() throws IOException {
        List<RawConnection> agents = new ArrayList<>();
        try {
            for (int i = 0; i < 3_000; i++) {
                agents.add(new RawConnection(uri));
                for (int request = 0; request < 2; request++) {
                    assertThat(agents.get(i).request("GET /livez").readTo("ok\n"))
                            .contains("200");
                }
            }
        } finally {
            for (RawConnection agent : agents) {
                agent.close();
            }
        }
    }
}
