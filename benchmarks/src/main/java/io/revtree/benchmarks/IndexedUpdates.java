package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Measures the cost of the index of history: single updates of 10,000 records in a tree of format version 2, in turns with the same
 * updates in a tree of version 1, which has no index. Sizes include the garbage that the index leaves.
 */
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class IndexedUpdates extends SideBySide {

    /** Each block has one commit that writes the index. */
    private static final int BLOCK_COMMITS = 256;

    @Param({FreshStore.MEMORY, FreshStore.ROCKSDB})
    public String store;

    /** Number of measured commits of each side, after a warm-up with as many. */
    @Param("40960")
    public int commits;

    private final Units units = new Units(LongHistory.NODES, 1);
    private final SplittableRandom random = new SplittableRandom(1);
    private int version;

    /** The additional time and size with the index, as parts of those without it. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Costs {
        public double time;
        public double size;
        public double plainPerSecond;
    }

    static Stream<Goal> goals() {
        return Stream.of(
                goal("time", FreshStore.MEMORY), goal("time", FreshStore.ROCKSDB), goal("size", FreshStore.MEMORY));
    }

    private static Goal goal(String cost, String store) {
        return new Goal(
                cost + " that the index of history adds to commits on " + store,
                "%",
                true,
                10,
                figures -> 100 * figures.counter("IndexedUpdates.indexedBesidePlain", cost, "store=" + store));
    }

    @Benchmark
    public void indexedBesidePlain(Costs costs) {
        try (FreshStore plainStore = FreshStore.open(store);
                FreshStore indexedStore = FreshStore.open(store);
                ConfigRoot plain = fill(plainStore, 1);
                ConfigRoot indexed = fill(indexedStore, 2)) {
            update(plain, indexed, new Costs());
            update(plain, indexed, costs);
            costs.size = (double) indexedStore.bytes() / plainStore.bytes() - 1;
        }
    }

    private ConfigRoot fill(FreshStore fresh, int formatVersion) {
        ConfigRoot root =
                ConfigRoot.builder(fresh.store()).formatVersion(formatVersion).create(Fleet.getDefaultInstance());
        units.fill(root);
        return root;
    }

    private void update(ConfigRoot plain, ConfigRoot indexed, Costs costs) {
        Side without = new Side();
        Side with = new Side();
        for (int done = 0; done < commits; done += BLOCK_COMMITS) {
            without.time(BLOCK_COMMITS, () -> updateBlock(plain));
            with.time(BLOCK_COMMITS, () -> updateBlock(indexed));
        }
        costs.time = without.ratioTo(with) - 1;
        costs.plainPerSecond = without.perSecond();
    }

    private void updateBlock(ConfigRoot root) {
        for (int i = 0; i < BLOCK_COMMITS; i++) {
            int chosen = random.nextInt(units.count());
            root.update(units.path(chosen), units.unit(chosen, ++version));
        }
    }
}
