package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import java.util.List;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Commits single updates to a tree of 100,000 children on a database server, with one
 * thread and with 32 threads on different children.
 *
 * <p>The raw client writes the same data for comparison. At the end store and raw client must have the same content.
 */
@SuppressWarnings("NullAway.Init") // set-up methods set the fields
public class EngineUpdates extends SideBySide {

    private static final int THREADS = 32;
    private static final int ONE_COMMITS = 50;
    private static final int MANY_COMMITS = THREADS * 25;
    private static final int WARMUP_ROUNDS = 5;

    /** URL of the server, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String url;

    /** Number of children. The goals are for the default; fewer are for trial runs. */
    @Param("100000")
    public int children;

    /** Number of measured blocks for each side, after a warm-up. */
    @Param("40")
    public int rounds;

    private EngineStore engine;
    private RecordingStore recording;
    private ConfigRoot root;
    private Committers one;
    private Committers many;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double onePerSecond;
        public double rawPerSecond;
        public double ratioToRaw;
        public double manyPerSecond;
        public double ratio;
        public double rawManyPerSecond;
        public double manyRatioToRaw;
    }

    @Setup(Level.Iteration)
    public void fill() {
        Units units = new Units(children, 1);
        Committers.warmUp(units, THREADS);
        engine = EngineStore.open(url);
        recording = new RecordingStore(engine.store());
        root = units.fill(recording);
        engine.replay(recording.take());
        one = new Committers(root, units, 1);
        many = new Committers(root, units, THREADS);
        measure(WARMUP_ROUNDS, new Rates());
    }

    @TearDown(Level.Iteration)
    public void drop() {
        one.close();
        many.close();
        root.close();
        engine.close();
    }

    @Benchmark
    public void oneThreadBesideRawAndMany(Rates rates) {
        measure(rounds, rates);
    }

    private void measure(int count, Rates rates) {
        Side oneThread = new Side();
        Side raw = new Side();
        Side manyThreads = new Side();
        Side rawBatches = new Side();
        for (int round = 0; round < count; round++) {
            oneThread.time(ONE_COMMITS, () -> one.commit(ONE_COMMITS));
            List<RecordedWrite> writes = recording.take();
            raw.time(ONE_COMMITS, () -> engine.replay(writes));
            manyThreads.time(MANY_COMMITS, () -> many.commit(MANY_COMMITS));
            List<RecordedWrite> batches = recording.take();
            rawBatches.time(MANY_COMMITS, () -> engine.replay(batches));
            engine.compare(batches);
        }
        rates.onePerSecond = oneThread.perSecond();
        rates.rawPerSecond = raw.perSecond();
        rates.ratioToRaw = oneThread.ratioTo(raw);
        rates.manyPerSecond = manyThreads.perSecond();
        rates.ratio = manyThreads.ratioTo(oneThread);
        rates.rawManyPerSecond = rawBatches.perSecond();
        rates.manyRatioToRaw = manyThreads.ratioTo(rawBatches);
    }
}
