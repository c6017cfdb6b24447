package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.client.RevtreeClient;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.Role;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the time from the start of a commit to the listeners of many clients of one server. Each is a watch with its own connection,
 * and all have one token with limited rights. They share one HTTP client, and the JVM with the server, whose store is in memory.
 */
@Fork(
        value = 3,
        jvmArgs = {"-Xms1g", "-Xmx1g", Heap.COLLECTOR, Heap.PRE_TOUCH})
public class LiveClients extends SideBySide {
    private static final int CLIENTS = 1_000;
    private static final int WARMUP_COMMITS = 100;
    private static final int COMMITS = 200;
    private static final long PAUSE_MILLIS = 50;

    /** The delays over all pairs of a commit and a client. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Delays {
        public double medianMillis;
        public double p99Millis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("a commit reaches 1,000 clients, 99th percentile", 100, "p99Millis"),
                goal("the same, median", Double.NaN, "medianMillis"));
    }

    private static Goal goal(String what, double most, String counter) {
        return new Goal(what, "ms", true, most, figures -> figures.counter("LiveClients.commit", counter));
    }

    @Benchmark
    public void commit(Delays result) throws IOException, InterruptedException {
        Units units = new Units(10_000, 1);
        Path folder = FreshStore.newFolder();
        TokenFile tokens = new TokenFile(folder.resolve("tokens"));
        Path token = Files.writeString(folder.resolve("token"), tokens.add("service", Role.READ));
        Path access = Files.writeString(
                folder.resolve("access.yaml"), "rules: [{who: ['token:service'], read: ['" + units.path(0) + "/**']}]");
        Queue<Long> arrivals = new ConcurrentLinkedQueue<>();
        Phaser all = new Phaser(CLIENTS + 1);
        try (KvStore store = KvStores.open(FreshStore.MEMORY);
                ConfigRoot root = units.fill(store);
                RevtreeServer server = RevtreeServer.builder(root)
                        .tokens(tokens)
                        .access(AccessFile.open(access, root))
                        .start();
                RevtreeClient client = RevtreeClient.to(server.uri().toString()).tokenFile(token)) {
            for (int i = 0; i < CLIENTS; i++) {
                client.watch(units.path(0), Unit.class).onChange(unit -> {
                    arrivals.add(System.nanoTime());
                    all.arrive();
                });
            }
            all.awaitAdvanceInterruptibly(all.arrive(), 1, TimeUnit.MINUTES);
            LongStream.Builder delays = LongStream.builder();
            for (int version = 1; version <= WARMUP_COMMITS + COMMITS; version++) {
                Thread.sleep(PAUSE_MILLIS);
                arrivals.clear();
                long began = System.nanoTime();
                root.update(units.path(0), units.unit(0, version));
                all.awaitAdvanceInterruptibly(all.arrive(), 1, TimeUnit.MINUTES);
                if (version > WARMUP_COMMITS) {
                    arrivals.forEach(arrival -> delays.add(arrival - began));
                }
            }
            long[] sorted = delays.build().sorted().toArray();
            result.medianMillis = sorted[sorted.length / 2] / 1e6;
            result.p99Millis = sorted[sorted.length / 100 * 99] / 1e6;
        } catch (TimeoutException e) {
            throw new IllegalStateException("a commit has not reached all clients", e);
        } finally {
            FreshStore.delete(folder);
        }
    }
}
