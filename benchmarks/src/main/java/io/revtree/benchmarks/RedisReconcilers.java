package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.Retention;
import io.revtree.benchmarks.proto.Depot;
import io.revtree.benchmarks.proto.Line;
import io.revtree.reconciler.Reconciler;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** Reconcilers on Redis, with a driver that does nothing. The writer shares the heap of 512 MB. */
@Fork(
        value = 1,
        jvmArgs = {Heap.COLLECTOR, Heap.PRE_TOUCH},
        jvmArgsAppend = {"-Xms512m", "-Xmx512m", "-Dorg.slf4j.simpleLogger.log.io.revtree.reconciler=error"})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class RedisReconcilers extends SideBySide {

    private static final int FEW = 1_000;
    private static final int WARM_UP_CHANGES = 200;
    private static final int CHANGES = 1_000;
    private static final long BETWEEN_CHANGES_MILLIS = 15;

    /** The default backoff makes this many calls for a failing target in its first hour, and 13 in each later one. */
    private static final int CALLS_PER_HOUR = 21;

    private static final int HOURS = 6;

    /** A URL with {@code {tree}}, as for the other engines. */
    @Param("")
    public String redis = "";

    @Param("100000")
    public int targets;

    /** Number of commits that the large tree has before the reconciler starts. */
    @Param("10000")
    public int history;

    @Param("16")
    public int concurrency;

    /** Rates and times of one life of a reconciler. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Life {
        /** From the first start until all targets are recorded as applied. */
        public double firstPerSecond;

        /** The same after a change of a node that every call has read. */
        public double sharedPerSecond;

        /** From the beginning of a commit to the beginning of its call. */
        public double medianMillis;

        public double percentile99Millis;
        public double longestMillis;

        /** The median among many targets, divided by that among a thousand. */
        public double manyToFew;

        /** A new reader's question how far the newest commit has arrived. */
        public double newArrivalMillis;

        /** The same for a commit from before the history, which is searched for a commit that rolls it back. */
        public double oldArrivalMillis;

        /** From connecting to the store until a change that is made after the start has been called. */
        public double restartMillis;

        /** The same if the last compared commit is pruned, so that all targets are compared. */
        public double restartAfterPruneMillis;
    }

    /** The size of the store while a thousand targets keep failing. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Growth {
        public double secondHourMegabytes;

        /** The size at the end of the last hour, divided by that at the end of the second. */
        public double lastToSecond;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("first calls of 100000 targets", "per second", false, 2_000, "life", "firstPerSecond"),
                goal("calls after a shared change", "per second", false, 2_000, "life", "sharedPerSecond"),
                goal("commit to call, median", "ms", true, Double.NaN, "life", "medianMillis"),
                goal("commit to call, 99th percentile", "ms", true, 50, "life", "percentile99Millis"),
                goal("commit to call, longest", "ms", true, Double.NaN, "life", "longestMillis"),
                goal("one change among 100000 relative to 1000", "times", true, Double.NaN, "life", "manyToFew"),
                goal("arrival of the newest commit", "ms", true, Double.NaN, "life", "newArrivalMillis"),
                goal("arrival of a commit 10000 back", "ms", true, Double.NaN, "life", "oldArrivalMillis"),
                goal("restart", "ms", true, 5_000, "life", "restartMillis"),
                goal("restart after a prune", "ms", true, 5_000, "life", "restartAfterPruneMillis"),
                goal("store after two hours of failures", "MB", true, Double.NaN, "failing", "secondHourMegabytes"),
                goal("store after six hours relative to two", "times", true, Double.NaN, "failing", "lastToSecond"));
    }

    private static Goal goal(String what, String unit, boolean isLimit, double goal, String method, String counter) {
        return new Goal(
                "reconciler on Redis: " + what,
                unit,
                isLimit,
                goal,
                figures -> figures.counter("RedisReconcilers." + method, counter));
    }

    @Benchmark
    public void life(Life results) throws InterruptedException {
        try (ReconciledDepot few = new ReconciledDepot(redis, FEW, 0);
                ReconciledDepot many = new ReconciledDepot(redis, targets, history)) {
            few.start(concurrency);
            few.awaitCalls(FEW);
            few.awaitRecorded();

            results.firstPerSecond = callsPerSecond(many, () -> many.start(concurrency));
            results.sharedPerSecond = callsPerSecond(many, many::changeAll);

            double[] amongFew = new double[CHANGES];
            double[] amongMany = new double[CHANGES];
            for (int i = -WARM_UP_CHANGES; i < CHANGES; i++) {
                amongFew[Math.max(0, i)] = millisToCall(few);
                amongMany[Math.max(0, i)] = millisToCall(many);
            }
            Arrays.sort(amongFew);
            Arrays.sort(amongMany);
            results.medianMillis = amongMany[CHANGES / 2];
            results.percentile99Millis = amongMany[CHANGES * 99 / 100];
            results.longestMillis = amongMany[CHANGES - 1];
            results.manyToFew = results.medianMillis / amongFew[CHANGES / 2];

            results.newArrivalMillis = many.arrivalMillis("main");
            results.oldArrivalMillis = many.arrivalMillis("main~" + history);

            many.stop();
            results.restartMillis = restartMillis(many);
            many.stop();
            many.writer().remove("/plans/basic");
            many.writer().prune(Retention.latestAndTagged().grace(Duration.ZERO));
            many.writer().collectGarbage();
            results.restartAfterPruneMillis = restartMillis(many);
        }
    }

    private double callsPerSecond(ReconciledDepot depot, Runnable cause) {
        Side side = new Side();
        side.time(targets, () -> {
            cause.run();
            depot.awaitCalls(targets);
            depot.awaitRecorded();
        });
        return side.perSecond();
    }

    private static double millisToCall(ReconciledDepot depot) throws InterruptedException {
        long began = System.nanoTime();
        depot.changeOne();
        long nanos = depot.awaitCalls(1) - began;
        TimeUnit.MILLISECONDS.sleep(BETWEEN_CHANGES_MILLIS);
        return nanos / 1e6;
    }

    private double restartMillis(ReconciledDepot depot) {
        long began = System.nanoTime();
        depot.start(concurrency);
        depot.changeOne();
        long nanos = depot.awaitCalls(1) - began;
        depot.awaitRecorded();
        return nanos / 1e6;
    }

    /** Makes the calls of each hour without their pauses, one transaction for each as with pauses, and then moves the clock. */
    @Benchmark
    public void failing(Growth results) throws InterruptedException {
        MovedClock clock = new MovedClock();
        Semaphore calls = new Semaphore(0);
        Depot depot = Depot.newBuilder()
                .addAllLines(
                        IntStream.range(0, FEW).mapToObj(ReconciledDepot::line).toList())
                .build();
        try (EngineStore server = EngineStore.open(redis);
                ConfigRoot root =
                        ConfigRoot.builder(server.store()).clock(clock).create(depot);
                Reconciler push = Reconciler.builder(root, ReconciledDepot.NAME, ReconciledDepot.LINES, Line.class)
                        .concurrency(1)
                        .backoff(Duration.ofMillis(1), Duration.ofMillis(1))
                        .start(target -> {
                            calls.release();
                            throw new IOException("no route to the device of " + target.path());
                        })) {
            double[] megabytes = new double[HOURS];
            for (int hour = 0; hour < HOURS; hour++) {
                calls.acquire(CALLS_PER_HOUR * FEW);
                root.reconcilers().pause(push.name(), "benchmark");
                megabytes[hour] = FreshStore.bytes(server.store()) / 1e6;
                clock.offset = Duration.ofHours(hour + 1L);
                root.reconcilers().resume(push.name());
            }
            results.secondHourMegabytes = megabytes[1];
            results.lastToSecond = megabytes[HOURS - 1] / megabytes[1];
        }
    }

    /** The system's clock, moved ahead. */
    private static final class MovedClock extends Clock {

        private volatile Duration offset = Duration.ZERO;

        @Override
        public Instant instant() {
            return Instant.now().plus(offset);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }
    }
}
