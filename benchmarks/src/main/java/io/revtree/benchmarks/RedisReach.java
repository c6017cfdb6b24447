package io.revtree.benchmarks;

import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/** The count of the targets that a change makes due, on Redis and while all targets are pending. */
@Fork(
        value = 1,
        jvmArgs = {Heap.COLLECTOR, Heap.PRE_TOUCH},
        jvmArgsAppend = {"-Xms512m", "-Xmx512m"})
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class RedisReach extends SideBySide {

    private static final int FEW = 1_000;
    private static final int EDITS = 3_000;
    private static final int PAGE = 100;
    private static final int POLLS = 20;

    /** A URL with {@code {tree}}, as for the other engines. */
    @Param("")
    public String redis = "";

    @Param("100000")
    public int targets;

    /** Mean times among many targets. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Times {
        /** A dry run of an edit of one target, with its reach. */
        public double oneMillis;

        /** That time, divided by the one among a thousand targets. */
        public double manyToFew;

        /** The same for a node that all targets have read. */
        public double sharedMillis;

        /** A repeated count for a page of commits, of which every tenth has made all targets due. */
        public double pollMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("one target among 100000", "ms", Double.NaN, "oneMillis"),
                goal("one target among 100000 relative to 1000", "times", 1.5, "manyToFew"),
                goal("a node that 100000 targets read", "ms", Double.NaN, "sharedMillis"),
                goal("a poll for 100 commits", "ms", Double.NaN, "pollMillis"));
    }

    private static Goal goal(String what, String unit, double limit, String counter) {
        return new Goal(
                "reach on Redis: " + what, unit, true, limit, figures -> figures.counter("RedisReach.count", counter));
    }

    @Benchmark
    public void count(Times results) {
        try (ReconciledDepot few = allPending(FEW);
                ReconciledDepot many = allPending(targets)) {
            for (int round = 0; round < 2; round++) { // the first one warms up
                Side amongFew = new Side();
                Side amongMany = new Side();
                for (int i = 0; i < EDITS; i++) {
                    String path = "/lines/" + ReconciledDepot.line(i % FEW).getId();
                    amongFew.time(1, () -> reach(few.writer(), edit -> edit.setField(path, "address", "new"), 1));
                    amongMany.time(1, () -> reach(many.writer(), edit -> edit.setField(path, "address", "new"), 1));
                }
                Side shared = new Side();
                shared.time(1, () -> reach(many.writer(), edit -> edit.remove("/plans/extra"), targets));
                results.oneMillis = 1e3 / amongMany.perSecond();
                results.manyToFew = amongFew.perSecond() / amongMany.perSecond();
                results.sharedMillis = shared.millis();
            }
            results.pollMillis = pollMillis(many);
        }
    }

    private ReconciledDepot allPending(int lines) {
        ReconciledDepot depot = new ReconciledDepot(redis, lines, 0);
        depot.start(256);
        depot.awaitCalls(lines);
        depot.awaitRecorded();
        depot.stop();
        depot.changeAll();
        depot.writer().reconcilers().retryAll(ReconciledDepot.NAME); // stores the targets as pending
        return depot;
    }

    private static void reach(ConfigRoot root, Consumer<ConfigTransaction> edit, int expected) {
        List<Bridge.PreviewedCommit> counters = new ArrayList<>();
        var preview = root.with(Bridge.CORE.observingPreviews(root, counters::add))
                .prepare(edit)
                .preview();
        var reach = counters.get(0).count(Region.ALL, preview.moves());
        if (reach.get(0).targets() != expected) {
            throw new IllegalStateException(reach + " instead of " + expected + " targets");
        }
    }

    private static double pollMillis(ReconciledDepot depot) {
        ConfigRoot root = depot.writer();
        List<CommitId> page = new ArrayList<>();
        for (int i = 0; i < PAGE; i++) {
            switch (i % 20) {
                case 0 -> root.remove("/plans/extra");
                case 10 -> depot.changeAll();
                default -> depot.changeOne();
            }
            page.add(root.head().commit().id());
        }
        Side warmUp = new Side();
        Side polls = new Side();
        for (int i = -POLLS; i < POLLS; i++) {
            (i < 0 ? warmUp : polls)
                    .time(1, () -> Bridge.CORE.ownTargets(root, Region.ALL, ReconciledDepot.NAME, page));
        }
        if (Bridge.CORE.ownTargets(root, Region.ALL, ReconciledDepot.NAME, page).size() < PAGE) {
            throw new IllegalStateException("some commits were not counted");
        }
        return 1e3 / polls.perSecond();
    }
}
