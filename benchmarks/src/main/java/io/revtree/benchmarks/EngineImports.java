package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.benchmarks.proto.Unit;
import io.revtree.store.KvStore;
import java.util.List;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Adds 100,000 children to a new tree on a server in one commit, and then reads all of them with empty caches.
 *
 * <p>The raw client writes the same data for comparison, and store and raw client must then have the same content. Each
 * round has a tree of its own, and makes the same commit in memory too.
 */
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class EngineImports extends SideBySide {

    private static final int WARMUP_ROUNDS = 2;
    private static final int ONE_MESSAGE_MAX = 500_000;

    /** URL of the server, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String url;

    /** Number of children. The goals are for the default; fewer are for trial runs. */
    @Param("100000")
    public int children;

    /** Number of measured rounds, after a warm-up. */
    @Param("5")
    public int imports;

    private List<Unit> units;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double addedPerSecond;
        public double rawPerSecond;
        public double ratioToRaw;
        public double timeRelativeToMemory;

        /** Lower bound of that time: the raw client sends from the start of the commit, on a processor of its own. */
        public double overlappedRelativeToMemory;

        public double coldReadMillis;
    }

    @Setup(Level.Iteration)
    public void warmUp() {
        units = new Units(children, 1).shuffled();
        BulkAdds.warmUp(units);
        measure(WARMUP_ROUNDS, new Rates());
    }

    @Benchmark
    public void addBesideRaw(Rates rates) {
        measure(imports, rates);
    }

    private void measure(int count, Rates rates) {
        Side adds = new Side();
        Side raw = new Side();
        Side inMemory = new Side();
        Side sealing = new Side();
        Side reads = new Side();
        for (int round = 0; round < count; round++) {
            try (FreshStore memory = FreshStore.open(FreshStore.MEMORY);
                    ConfigRoot root = ConfigRoot.create(memory.store(), Fleet.getDefaultInstance())) {
                inMemory.time(units.size(), () -> {
                    ConfigTransaction added = BulkAdds.added(root, units);
                    sealing.time(units.size(), added::commit);
                });
            }
            try (EngineStore engine = EngineStore.open(url)) {
                RecordingStore recording = new RecordingStore(engine.store());
                try (ConfigRoot root = ConfigRoot.create(recording, Fleet.getDefaultInstance())) {
                    engine.replay(recording.take());
                    adds.time(units.size(), () -> BulkAdds.add(root, units));
                }
                List<RecordedWrite> writes = recording.take();
                raw.time(units.size(), () -> engine.replay(writes));
                engine.compare(writes);
                KvStore empty = engine.reopen();
                reads.time(1, () -> readAll(empty, units.size()));
            }
        }
        rates.addedPerSecond = adds.perSecond();
        rates.rawPerSecond = raw.perSecond();
        rates.ratioToRaw = adds.ratioTo(raw);
        rates.timeRelativeToMemory = inMemory.ratioTo(adds);
        rates.overlappedRelativeToMemory = 1 + Math.max(0, raw.millis() - sealing.millis()) / inMemory.millis();
        rates.coldReadMillis = reads.millis();
    }

    /** Opens the tree with empty caches and reads it as one message, or as a stream if it is too large for that. */
    private static void readAll(KvStore store, int count) {
        try (ConfigRoot root = ConfigRoot.load(store, Fleet.getDefaultInstance())) {
            long found = count <= ONE_MESSAGE_MAX
                    ? root.getDeep("/", Fleet.class).getUnitsCount()
                    : root.stream("/units", Unit.class).mapToLong(unit -> 1).sum();
            if (found != count) {
                throw new IllegalStateException("read " + found + " children instead of " + count);
            }
        }
    }
}
