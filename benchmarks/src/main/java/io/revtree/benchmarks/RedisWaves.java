package io.revtree.benchmarks;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** A shared change in waves beside the same without waves, in turns on one tree on Redis. The writer shares the heap of 512 MB. */
@Fork(
        value = 1,
        jvmArgs = {Heap.COLLECTOR, Heap.PRE_TOUCH},
        jvmArgsAppend = {"-Xms512m", "-Xmx512m", "-Dorg.slf4j.simpleLogger.log.io.revtree.reconciler=warn"})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class RedisWaves extends SideBySide {

    private static final int CONCURRENCY = 16;
    private static final String WAVES = "1,10%,100%";

    /** A URL with {@code {tree}}, as for the other engines. */
    @Param("")
    public String redis = "";

    @Param("100000")
    public int targets;

    /** Rates from a commit until all targets are recorded as applied, and the waits for the first call. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class WaveRates {
        public double wavesPerSecond;
        public double wavesToPlain;
        public double canaryMillis;
        public double plainFirstMillis;
        public double besideHeldMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("calls after a shared change", "per second", false, Double.NaN, "wavesPerSecond"),
                goal("rate relative to no waves", "times", false, 0.8, "wavesToPlain"),
                goal("shared commit to the first call", "ms", true, Double.NaN, "canaryMillis"),
                goal("the same without waves", "ms", true, Double.NaN, "plainFirstMillis"),
                goal(
                        "an edit beside a halted fleet to its call, slowest of 20",
                        "ms",
                        true,
                        1_000,
                        "besideHeldMillis"));
    }

    private static Goal goal(String what, String unit, boolean isLimit, double goal, String counter) {
        return new Goal(
                "waves on Redis: " + what,
                unit,
                isLimit,
                goal,
                figures -> figures.counter("RedisWaves.shared", counter));
    }

    @Benchmark
    public void shared(WaveRates results) {
        try (ReconciledDepot depot = new ReconciledDepot(redis, targets, 10_000)) {
            depot.start(CONCURRENCY, WAVES);
            depot.awaitCalls(targets);
            depot.awaitRecorded();
            Side plain = new Side();
            Side staged = new Side();
            for (int round = 0; round < 2; round++) {
                results.plainFirstMillis =
                        Math.max(results.plainFirstMillis, change(depot, "none", plain, depot::changeAll));
                results.canaryMillis = Math.max(
                        results.canaryMillis,
                        change(depot, WAVES, staged, () -> depot.writer().remove("/plans/extra")));
            }
            results.wavesPerSecond = staged.perSecond();
            results.wavesToPlain = staged.perSecond() / plain.perSecond();
            results.besideHeldMillis = slowestEditBesideHalt(depot);
        }
    }

    /** Each edit follows the last call at once, so it also waits for the end of that wave. */
    private static double slowestEditBesideHalt(ReconciledDepot depot) {
        depot.spoilOthers();
        depot.change(0);
        depot.awaitCalls(2); // with the canary
        double slowest = 0;
        for (int i = 0; i < 20; i++) {
            Side edit = new Side();
            edit.time(1, () -> {
                depot.change(0);
                depot.awaitCalls(1);
            });
            slowest = Math.max(slowest, edit.millis());
        }
        return slowest;
    }

    /** Times a change with a new instance, and returns the milliseconds until its first call. */
    private double change(ReconciledDepot depot, String waves, Side side, Runnable commit) {
        depot.stop();
        depot.start(CONCURRENCY, waves);
        Side first = new Side();
        side.time(targets, () -> {
            first.time(1, () -> {
                commit.run();
                depot.awaitCalls(1);
            });
            depot.awaitCalls(targets - 1);
            depot.awaitRecorded();
        });
        return first.millis();
    }
}
