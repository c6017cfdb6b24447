package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.tck.ForwardingStore;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Asks a root with empty caches for log and blame of a node, on RocksDB. The tree has 10,000 nodes, and each commit has updated one at
 * random. One node never changed, so that a walk has to reach the first commit. Calls and times include opening the tree.
 */
@Fork(value = 1, jvmArgs = "-Xmx2g")
public class LongHistory extends SideBySide {

    static final int NODES = 10_000;

    private static final int UNCHANGED = 0;
    private static final int CHANGED = 4711;

    /** The commits behind the newest span are walked, so calls are counted for 0, 15, … 255 of them. */
    private static final int SPAN = 256;

    private static final int COUNTED_EVERY = 15;

    private static final int TIMED_ROUNDS = 5;

    @Param("100000")
    public int commits;

    /** True if Git is timed with the same history. It must be installed. */
    @Param("true")
    public boolean git;

    /** True if history is also walked without the index, which takes long. */
    @Param("true")
    public boolean walk;

    private final Units units = new Units(NODES, 1);
    private final SplittableRandom random = new SplittableRandom(1);

    /** Store calls, with the index the most of all heads, and times. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Answers {
        public double pathLogCalls;
        public double blameCalls;
        public double pathLogCallsWithoutIndex;
        public double blameCallsWithoutIndex;
        public double logCalls;
        public double firstMillis;
        public double pathLogMillis;
        public double blameMillis;
        public double millisWithoutIndex;
        public double gitMillis;
        public double relativeToGit;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("log of a node", "store calls", 60, "pathLogCalls"),
                goal("blame of a node", "store calls", 60, "blameCalls"),
                goal("log of a node without the index", "store calls", 5_000, "pathLogCallsWithoutIndex"),
                goal("blame without the index", "store calls", 5_000, "blameCallsWithoutIndex"),
                goal("whole log", "store calls", 1_000, "logCalls"),
                goal("log of a node", "ms", Double.NaN, "pathLogMillis"),
                goal("the same, the first time in its JVM", "ms", Double.NaN, "firstMillis"),
                goal("the same without the index", "ms", Double.NaN, "millisWithoutIndex"),
                goal("blame of a node", "ms", Double.NaN, "blameMillis"),
                goal("git log of a file", "ms", Double.NaN, "gitMillis"),
                goal("log or blame relative to Git", "times", 1, "relativeToGit"));
    }

    private static Goal goal(String what, String unit, double most, String counter) {
        return new Goal(
                "long history: " + what, unit, true, most, figures -> figures.counter("LongHistory.ask", counter));
    }

    @Benchmark
    public void ask(Answers answers) {
        try (FreshStore fresh = FreshStore.open(FreshStore.ROCKSDB + "?sync=false");
                GitHistory peer = git ? new GitHistory(NODES, commits) : null) {
            try (ConfigRoot writer = units.fill(fresh.store())) {
                commit(writer, commits);
            }
            time(fresh, peer, answers);
            if (walk) {
                countWithoutIndex(fresh.store(), answers);
            } else {
                answers.pathLogCallsWithoutIndex = Double.NaN;
                answers.blameCallsWithoutIndex = Double.NaN;
                answers.millisWithoutIndex = Double.NaN;
                answers.logCalls = Double.NaN;
            }
            count(fresh.store(), answers);
        }
    }

    private void commit(ConfigRoot writer, int count) {
        for (int i = 0; i < count; i++) {
            int chosen = 1 + random.nextInt(NODES - 1);
            writer.update(units.path(chosen), units.unit(chosen, random.nextInt(1, Integer.MAX_VALUE)));
        }
    }

    private void time(FreshStore fresh, @Nullable GitHistory peer, Answers answers) {
        answers.firstMillis = cold(fresh, new Side(), pathLog(UNCHANGED)).millis();
        Side log = new Side();
        Side blame = new Side();
        Side gitLog = new Side();
        for (int round = 0; round < TIMED_ROUNDS; round++) {
            cold(fresh, log, pathLog(UNCHANGED));
            cold(fresh, blame, blame(UNCHANGED));
            if (peer != null) {
                gitLog.time(1, peer::logOfUnchangedFile);
            }
        }
        answers.pathLogMillis = log.millis();
        answers.blameMillis = blame.millis();
        answers.gitMillis = gitLog.millis();
        answers.relativeToGit = Math.max(log.millis(), blame.millis()) / gitLog.millis();
    }

    /** Times a question after the engine has lost its caches too. */
    private static Side cold(FreshStore fresh, Side side, Consumer<ConfigRoot> question) {
        fresh.closeStore();
        KvStore store = fresh.reopen();
        side.time(1, () -> calls(store, question));
        return side;
    }

    private void countWithoutIndex(KvStore store, Answers answers) {
        KvStore withoutIndex = new ForwardingStore(store) {
            @Override
            public byte @Nullable [] readRef(String name) {
                return name.equals("heads/~history") ? null : super.readRef(name);
            }
        };
        Side walked = new Side();
        walked.time(1, () -> answers.pathLogCallsWithoutIndex = calls(withoutIndex, pathLog(UNCHANGED)));
        answers.millisWithoutIndex = walked.millis();
        answers.blameCallsWithoutIndex = calls(withoutIndex, blame(UNCHANGED));
        answers.logCalls = calls(store, root -> root.log().forEach(commit -> {}));
    }

    private void count(KvStore store, Answers answers) {
        try (ConfigRoot writer = ConfigRoot.builder(store).follow(false).load(Fleet.getDefaultInstance())) {
            for (int more = 0; more < SPAN; more++) {
                boolean isCounted = writer.head().commit().sequence() % SPAN % COUNTED_EVERY == 0;
                for (int node : isCounted ? new int[] {UNCHANGED, CHANGED} : new int[0]) {
                    answers.pathLogCalls = Math.max(answers.pathLogCalls, calls(store, pathLog(node)));
                    answers.blameCalls = Math.max(answers.blameCalls, calls(store, blame(node)));
                }
                commit(writer, 1);
            }
        }
    }

    private Consumer<ConfigRoot> pathLog(int node) {
        return root -> root.log(units.path(node)).forEach(commit -> {});
    }

    private Consumer<ConfigRoot> blame(int node) {
        return root -> root.blame(units.path(node));
    }

    private static int calls(KvStore store, Consumer<ConfigRoot> question) {
        DelayingStore counting = new DelayingStore(store, 0);
        try (ConfigRoot root = ConfigRoot.builder(counting).follow(false).load(Fleet.getDefaultInstance())) {
            question.accept(root);
        }
        return counting.calls();
    }
}
