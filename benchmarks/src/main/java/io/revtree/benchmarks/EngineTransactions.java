package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Compares transactions of one update with single edits, on a database server. Only a transaction reads the head first. */
@SuppressWarnings("NullAway.Init") // JMH sets the fields
public class EngineTransactions extends SideBySide {

    private static final int COMMITS_PER_THREAD = 50;

    /** URL of the server, with {@link EngineStore#TREE} for the name of the tree. */
    @Param("")
    public String url;

    @Param({"1", "32"})
    public int threads;

    /** Number of measured blocks for each side, after as many for the warm-up. */
    @Param("20")
    public int rounds;

    /** Results of the comparison. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Rates {
        public double editsPerSecond;
        public double transactionsPerSecond;
        public double ratio;
    }

    @Benchmark
    public void transactionsBesideEdits(Rates rates) {
        Units units = new Units(100_000, 1);
        Committers.warmUp(units, threads);
        try (EngineStore engine = EngineStore.open(url);
                ConfigRoot root = units.fill(engine.store());
                Committers committers = new Committers(root, units, threads)) {
            measure(committers, new Rates());
            measure(committers, rates);
        }
    }

    private void measure(Committers committers, Rates rates) {
        int commits = threads * COMMITS_PER_THREAD;
        Side edits = new Side();
        Side transactions = new Side();
        for (int round = 0; round < rounds; round++) {
            edits.time(commits, () -> committers.commit(commits));
            transactions.time(commits, () -> committers.transact(commits));
        }
        rates.editsPerSecond = edits.perSecond();
        rates.transactionsPerSecond = transactions.perSecond();
        rates.ratio = transactions.ratioTo(edits);
    }
}
