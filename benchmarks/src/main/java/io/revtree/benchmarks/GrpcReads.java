package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.server.RevtreeServer;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.v1.TreeProtos.GetRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Reads one node by gRPC and by HTTP/1.1 in turns, with 32 calls at once. The store is in memory, so that only the server counts. The
 * client of both sides is {@code h2load}, which must be installed: a client in Java would take more time than the server.
 */
@Fork(
        value = 1,
        jvmArgs = {"-Xmx1g", Heap.COLLECTOR, "-XX:FreqInlineSize=50", "-XX:InlineSmallCode=500"
        }) // as for revtree serve
public class GrpcReads extends SideBySide {
    private static final int CALLS = 30_000;
    private static final int WARMUP_ROUNDS = 6;
    private static final int ROUNDS = 6;
    private static final int NODE_BYTES_MIN = 80;
    private static final Pattern REPORT = Pattern.compile(CALLS + " 2xx.*\\((\\d+)\\) data", Pattern.DOTALL);

    /** The rate of HTTP, and those of gRPC relative to it. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double httpPerSecond;
        public double ownChannels;
        public double sharedChannel;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("reads by HTTP, memory", "reads/s", Double.NaN, "httpPerSecond"),
                goal("gRPC relative to that, 32 channels", "times", 0.8, "ownChannels"),
                goal("the same on one channel", "times", 0.8, "sharedChannel"));
    }

    private static Goal goal(String what, String unit, double least, String counter) {
        return new Goal(what, unit, false, least, figures -> figures.counter("GrpcReads.besideHttp", counter));
    }

    @Benchmark
    public void besideHttp(Rates rates) throws IOException {
        Units units = new Units(10_000, 1);
        Path folder = FreshStore.newFolder();
        try (KvStore store = KvStores.open(FreshStore.MEMORY);
                ConfigRoot root = units.fill(store);
                RevtreeServer server =
                        RevtreeServer.builder(root).withoutLogin("benchmark").start()) {
            byte[] message =
                    GetRequest.newBuilder().setPath(units.path(0)).build().toByteArray();
            Path body = Files.write(
                    folder.resolve("body"),
                    ByteBuffer.allocate(5 + message.length)
                            .put((byte) 0)
                            .putInt(message.length)
                            .put(message)
                            .array());
            List<String> grpc = List.of(
                    "-d",
                    body.toString(),
                    "-H",
                    "content-type: application/grpc",
                    "-H",
                    "te: trailers",
                    server.uri() + "/revtree.v1.Tree/Get");
            for (int rounds : List.of(WARMUP_ROUNDS, ROUNDS)) {
                Side http = new Side();
                Side own = new Side();
                Side shared = new Side();
                for (int round = 0; round < rounds; round++) {
                    http.time(CALLS, () -> load("-c32", List.of("--h1", server.uri() + "/v1/tree" + units.path(0))));
                    own.time(CALLS, () -> load("-c32", grpc));
                    shared.time(CALLS, () -> load("-m32", grpc));
                }
                rates.httpPerSecond = http.perSecond();
                rates.ownChannels = own.ratioTo(http);
                rates.sharedChannel = shared.ratioTo(http);
            }
        } finally {
            FreshStore.delete(folder);
        }
    }

    private static void load(String concurrency, List<String> request) {
        List<String> command = new ArrayList<>(List.of("h2load", "-n" + CALLS, concurrency));
        command.addAll(request);
        try (InputStream out =
                new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            String printed = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            Matcher report = REPORT.matcher(printed);
            // A failed gRPC call has the status 200 too, but no data.
            long bytes = report.find() ? Long.parseLong(report.group(1)) : 0;
            if (bytes % CALLS != 0 || bytes / CALLS < NODE_BYTES_MIN) {
                throw new IllegalStateException("not every call has returned the node:\n" + printed);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("h2load cannot be run; Debian has it in nghttp2-client", e);
        }
    }
}
