package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.BusyWriter.Tally;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Thirty-two threads add 1 to one field without a pause, while another writer updates another child every 10 ms. On a database server, half
 * of the threads run in a second process. A refused or a lost increment fails the benchmark.
 */
@Fork(value = 1, jvmArgs = "-Xmx2g")
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class HotCounter extends SideBySide {

    private static final Units UNITS = BusyWriter.UNITS;
    private static final String COUNTER = UNITS.path(0);
    private static final int THREADS = 32;
    private static final int WARMUP_SECONDS = 8;
    private static final int MEASURED_SECONDS = 8;
    private static final long OTHER_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** An embedded store, or the URL of a server with {@link EngineStore#TREE} for the name of the tree. */
    @Param(FreshStore.ROCKSDB)
    public String store;

    /** The method that adds 1. */
    @Param({"transact", "edit"})
    public String way;

    /** The results. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Waits {
        public double perSecond;
        public double longestMillis;
        public double longestOfOtherMillis;
    }

    @Benchmark
    public void count(Waits waits) throws IOException {
        if (!store.contains(EngineStore.TREE)) {
            try (FreshStore fresh = FreshStore.open(store);
                    ConfigRoot root = UNITS.fill(fresh.store())) {
                measure(root, THREADS, () -> CompletableFuture.completedFuture(new Tally(0, 0, 0)), waits);
            }
            return;
        }
        try (EngineStore engine = EngineStore.open(store);
                ConfigRoot root = UNITS.fill(engine.store())) {
            Process second = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            HotCounter.class.getName(),
                            engine.url(),
                            way)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            try {
                var lines = second.inputReader().lines().iterator();
                String _ = lines.next(); // it has opened the tree
                measure(root, THREADS / 2, () -> inThread(() -> Tally.parse(lines.next())), waits);
            } finally {
                second.destroyForcibly();
            }
        }
    }

    /** Runs the second process: URL, way. It prints a line when it begins, and a tally for the warm-up and for the measured time. */
    public static void main(String[] arguments) {
        try (KvStore shared = KvStores.open(arguments[0]);
                ConfigRoot root = ConfigRoot.load(shared, Fleet.getDefaultInstance())) {
            System.out.println("open");
            for (int seconds : new int[] {WARMUP_SECONDS, MEASURED_SECONDS}) {
                System.out.println(
                        count(root, arguments[1], THREADS / 2, seconds).line());
            }
        }
    }

    private void measure(ConfigRoot root, int threads, Supplier<CompletableFuture<Tally>> secondProcess, Waits waits) {
        long expected = root.get(COUNTER, Unit.class).getChanges();
        for (int seconds : new int[] {WARMUP_SECONDS, MEASURED_SECONDS}) {
            CompletableFuture<Tally> second = secondProcess.get();
            CompletableFuture<Tally> other = inThread(() -> repeat(
                    seconds, OTHER_PAUSE_NANOS, () -> root.update(UNITS.path(1), UNITS.unit(1, System.nanoTime()))));
            long began = System.nanoTime();
            Tally all = Tally.sum(List.of(count(root, way, threads, seconds), second.join()));
            waits.perSecond = all.commits() * 1e9 / (System.nanoTime() - began);
            waits.longestMillis = all.longestNanos() / 1e6;
            waits.longestOfOtherMillis = other.join().longestNanos() / 1e6;
            expected += all.commits();
        }
        long counted = root.refresh().get(COUNTER, Unit.class).getChanges();
        if (counted != expected) {
            throw new IllegalStateException("the counter is " + counted + ", not " + expected);
        }
    }

    private static Tally count(ConfigRoot root, String way, int threads, int seconds) {
        Runnable increment = way.equals("edit")
                ? () -> root.edit(COUNTER, Unit.class, HotCounter::plusOne)
                : () -> root.transactVoid(tx -> tx.update(COUNTER, plusOne(tx.get(COUNTER, Unit.class))));
        List<CompletableFuture<Tally>> running = IntStream.range(0, threads)
                .mapToObj(thread -> inThread(() -> repeat(seconds, 0, increment)))
                .toList();
        return Tally.sum(running.stream().map(CompletableFuture::join).toList());
    }

    private static Unit plusOne(Unit counter) {
        return counter.toBuilder().setChanges(counter.getChanges() + 1).build();
    }

    private static Tally repeat(int seconds, long pauseNanos, Runnable commit) {
        long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        long commits = 0;
        long longest = 0;
        for (long begin = System.nanoTime(); begin - until < 0; begin = System.nanoTime()) {
            commit.run();
            commits++;
            longest = Math.max(longest, System.nanoTime() - begin);
            LockSupport.parkNanos(pauseNanos);
        }
        return new Tally(commits, 0, longest);
    }

    private static CompletableFuture<Tally> inThread(Supplier<Tally> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }
}
