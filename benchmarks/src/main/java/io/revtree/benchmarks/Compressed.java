package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.proto.Fleet;
import java.util.SplittableRandom;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Compares trees with and without compression: the speed of single updates of 100,000 records, and the size of the
 * objects of the new tree.
 */
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class Compressed extends SideBySide {

    private static final int CHILDREN = 100_000;
    private static final int BLOCK_COMMITS = 100;
    private static final int WARMUP_COMMITS = 10_000;

    @Param({FreshStore.MEMORY, FreshStore.ROCKSDB})
    public String store;

    /** Number of measured commits of each side, after a warm-up. */
    @Param("20000")
    public int commits;

    private final SplittableRandom random = new SplittableRandom(1);
    private Units units;
    private FreshStore plainStore;
    private FreshStore compressedStore;
    private ConfigRoot plain;
    private ConfigRoot compressed;
    private int version;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double plainBytes;
        public double compressedBytes;
        public double plainPerSecond;
        public double compressedPerSecond;
        public double ratio;
    }

    @Setup(Level.Iteration)
    public void fill() {
        units = new Units(CHILDREN, 1);
        plainStore = FreshStore.open(store);
        compressedStore = FreshStore.open(store);
        plain = fill(plainStore, false);
        compressed = fill(compressedStore, true);
    }

    private ConfigRoot fill(FreshStore fresh, boolean compress) {
        ConfigRoot root = ConfigRoot.builder(fresh.store()).compress(compress).create(Fleet.getDefaultInstance());
        units.fill(root);
        return root;
    }

    @TearDown(Level.Iteration)
    public void drop() {
        plain.close();
        compressed.close();
        plainStore.close();
        compressedStore.close();
    }

    @Benchmark
    public void plainBesideCompressed(Rates rates) {
        rates.plainBytes = plainStore.bytes();
        rates.compressedBytes = compressedStore.bytes();
        update(WARMUP_COMMITS, new Rates());
        update(commits, rates);
    }

    private void update(int count, Rates rates) {
        Side without = new Side();
        Side with = new Side();
        for (int done = 0; done < count; done += BLOCK_COMMITS) {
            without.time(BLOCK_COMMITS, () -> updateBlock(plain));
            with.time(BLOCK_COMMITS, () -> updateBlock(compressed));
        }
        rates.plainPerSecond = without.perSecond();
        rates.compressedPerSecond = with.perSecond();
        rates.ratio = with.ratioTo(without);
    }

    private void updateBlock(ConfigRoot root) {
        for (int i = 0; i < BLOCK_COMMITS; i++) {
            int chosen = random.nextInt(CHILDREN);
            root.update(units.path(chosen), units.unit(chosen, ++version));
        }
    }
}
