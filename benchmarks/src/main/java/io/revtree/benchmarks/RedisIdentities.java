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

/** The cost of a reconciler's identity on Redis: the first calls and a shared change, beside the same without an identity. */
@Fork(
        value = 1,
        jvmArgs = {Heap.COLLECTOR, Heap.PRE_TOUCH},
        jvmArgsAppend = {"-Xms512m", "-Xmx512m", "-Dorg.slf4j.simpleLogger.log.io.revtree.reconciler=error"})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class RedisIdentities extends SideBySide {
    private static final int CONCURRENCY = 16;

    /** A URL with {@code {tree}}, as for the other engines. */
    @Param("")
    public String redis = "";

    @Param("20000")
    public int targets;

    /** Times, divided by that without an identity. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class IdentityCosts {
        /** Each target has a device of its own. */
        public double ownToNone;

        /** All targets name one device, as with a wrong field. */
        public double sharedToNone;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("an identity for each target", "ownToNone"), goal("one identity for all", "sharedToNone"));
    }

    private static Goal goal(String what, String counter) {
        return new Goal(
                "reconciler on Redis: " + what + " relative to none",
                "times",
                true,
                Double.NaN,
                figures -> figures.counter("RedisIdentities.calls", counter));
    }

    @Benchmark
    public void calls(IdentityCosts results) {
        double unusedWarmUp = millis("description");
        double none = millis("none");
        results.ownToNone = millis("description") / none;
        results.sharedToNone = millis("plan") / none;
    }

    private double millis(String identity) {
        try (ReconciledDepot depot = new ReconciledDepot(redis, targets, 0)) {
            Side side = new Side();
            side.time(1, () -> {
                depot.start(CONCURRENCY, "none", identity);
                depot.awaitCalls(targets);
                depot.changeAll();
                depot.awaitCalls(targets);
            });
            return side.millis();
        }
    }
}
