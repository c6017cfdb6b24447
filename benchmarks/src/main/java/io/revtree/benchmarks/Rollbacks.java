package io.revtree.benchmarks;

import io.revtree.CommitOptions;
import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** Commits with a deadline, and their rollback after a long history, while another root commits without a pause. */
@Fork(
        value = 1,
        jvmArgs = {Heap.INITIAL_SIZE, Heap.MAXIMUM_SIZE, Heap.COLLECTOR, Heap.PRE_TOUCH})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class Rollbacks extends SideBySide {
    private static final CommitOptions WAITING = CommitOptions.standard().confirmWithin(Duration.ofHours(1));
    private static final int CHILDREN = 10_000;
    private static final int TURNS = 200;

    @Param(FreshStore.MEMORY)
    public String store = FreshStore.MEMORY;

    /** The number of commits between a commit and its rollback. */
    @Param("20000")
    public int later;

    private final SplittableRandom random = new SplittableRandom(1);

    /** Times of one run. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Results {
        public double plainMillis;
        public double waitingMillis;
        public double rollbackMillis;

        /** A commit with a deadline beside the other root. */
        public double contendedMillis;

        /** The rollback after the later commits, by a root with an empty cache, beside the other root. */
        public double lateMillis;

        /** The slowest commit of the other root. */
        public double longestWaitMillis;
    }

    static Stream<Goal> goals() {
        String name = "confirmed commits, " + FreshStore.MEMORY + " ";
        Function<String, ToDoubleFunction<Figures>> counter = wanted ->
                figures -> figures.counter("Rollbacks.life", wanted, "store=" + FreshStore.MEMORY, "later=20000");
        return Stream.of(
                new Goal(name + "without a deadline", "ms", true, Double.NaN, counter.apply("plainMillis")),
                new Goal(name + "with a deadline", "ms", true, Double.NaN, counter.apply("waitingMillis")),
                new Goal(name + "rollback", "ms", true, Double.NaN, counter.apply("rollbackMillis")),
                new Goal(name + "beside a busy writer", "ms", true, Double.NaN, counter.apply("contendedMillis")),
                new Goal(name + "rollback after 20000 commits", "ms", true, 1_000, counter.apply("lateMillis")),
                new Goal(name + "longest wait meanwhile", "ms", true, Double.NaN, counter.apply("longestWaitMillis")));
    }

    @Benchmark
    public void life(Results results) {
        Depot.Builder depot = Depot.newBuilder();
        for (int i = 0; i < CHILDREN; i++) {
            depot.addLines(Line.newBuilder().setId("line" + i));
        }
        try (FreshStore fresh = FreshStore.open(store);
                ConfigRoot root = ConfigRoot.create(fresh.store(), depot.build());
                ConfigRoot busy = ConfigRoot.load(fresh.store(), Depot.getDefaultInstance())) {
            for (int round = 0; round < 2; round++) {
                alone(root, results);
            }
            results.contendedMillis =
                    beside(busy, results, () -> root.with(WAITING).setField("/lines/line0", "plan", "late"));
            for (int i = 0; i < later; i++) {
                change(busy);
            }
            try (ConfigRoot keeper = ConfigRoot.load(fresh.store(), Depot.getDefaultInstance())) {
                results.lateMillis =
                        beside(busy, results, () -> keeper.confirmations().rollback(null));
            }
        }
    }

    private void alone(ConfigRoot root, Results results) {
        Side plain = new Side();
        Side waiting = new Side();
        Side rollback = new Side();
        for (int turn = 0; turn < TURNS; turn++) {
            plain.time(1, () -> change(root));
            waiting.time(1, () -> root.with(WAITING).setField("/lines/line0", "plan", "waits"));
            rollback.time(1, () -> root.confirmations().rollback(null));
        }
        results.plainMillis = plain.millis();
        results.waitingMillis = waiting.millis();
        results.rollbackMillis = rollback.millis();
    }

    /** Returns the time of some work, during which another root commits. */
    private double beside(ConfigRoot busy, Results results, Runnable work) {
        Side side = new Side();
        change(busy);
        CompletableFuture<Void> working =
                CompletableFuture.runAsync(() -> side.time(1, work), Thread.ofPlatform()::start);
        results.longestWaitMillis = Math.max(results.longestWaitMillis, longestWait(busy, working));
        working.join();
        return side.millis();
    }

    private double longestWait(ConfigRoot root, Future<?> until) {
        double longest = 0;
        while (!until.isDone()) {
            Side commit = new Side();
            commit.time(1, () -> change(root));
            longest = Math.max(longest, commit.millis());
        }
        return longest;
    }

    private void change(ConfigRoot root) {
        root.setField("/lines/line" + random.nextInt(1, CHILDREN), "plan", Long.toHexString(random.nextLong()));
    }
}
