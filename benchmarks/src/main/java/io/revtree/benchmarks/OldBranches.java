package io.revtree.benchmarks;

import io.revtree.Commit;
import io.revtree.ConfigBranch;
import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.KvStore;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;

/**
 * Asks a root with empty caches for the merge base of an old branch, on RocksDB. The branch has a commit from its first day and a new one.
 * Meanwhile, {@code main} has merged a short branch after every 100 commits. Calls and times include opening the tree.
 */
@Fork(value = 1, jvmArgs = "-Xmx2g")
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
public class OldBranches extends SideBySide {
    private static final int NODES = 100;
    private static final int MERGED_EVERY = 100;

    /** The commits behind the newest span of the index are walked, so the search is counted for each number of them. */
    private static final int SPAN = 256;

    @Param("1000000")
    public int commits;

    private final Units units = new Units(NODES, 1);
    private long version = 1;

    /** Results of the searches from all heads. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Searches {
        public double mostCalls;
        public double meanMillis;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                new Goal(
                        "merge base of an old branch",
                        "store calls",
                        true,
                        100,
                        figures -> figures.counter("OldBranches.mergeBase", "mostCalls")),
                new Goal(
                        "its time",
                        "ms",
                        true,
                        Double.NaN,
                        figures -> figures.counter("OldBranches.mergeBase", "meanMillis")));
    }

    @Benchmark
    public void mergeBase(Searches searches) {
        try (FreshStore fresh = FreshStore.open(FreshStore.ROCKSDB + "?sync=false");
                ConfigRoot root = units.fill(fresh.store())) {
            Commit fork = root.head().commit();
            ConfigBranch old = root.branch("old", "main");
            grow(root, 1_000);
            change(old, 0);
            grow(root, commits - 1_000);
            change(old, 0);
            Side side = new Side();
            for (int head = 0; head < SPAN; head++) {
                grow(root, 1);
                side.time(1, () -> searches.mostCalls = Math.max(searches.mostCalls, calls(fresh.store(), fork)));
            }
            searches.meanMillis = side.millis();
        }
    }

    private void grow(ConfigRoot root, int count) {
        for (int i = 0; i < count; i++) {
            long sequence = root.head().commit().sequence();
            if (sequence % MERGED_EVERY == 0) {
                change(root.branch("short", "main~10"), 1);
                root.merge("short", "main");
                root.deleteBranch("short", Duration.ZERO);
            } else {
                change(root, 2 + (int) (sequence % (NODES - 2)));
            }
        }
    }

    private void change(ConfigBranch branch, int node) {
        branch.update(units.path(node), units.unit(node, ++version));
    }

    private static int calls(KvStore store, Commit fork) {
        DelayingStore counting = new DelayingStore(store, 0);
        try (ConfigRoot root = ConfigRoot.builder(counting).follow(false).load(Fleet.getDefaultInstance())) {
            if (!root.mergeBase("old", "main").equals(fork)) {
                throw new IllegalStateException("the merge base is not " + fork.id());
            }
        }
        return counting.calls();
    }
}
