package io.revtree.benchmarks;

import io.revtree.ConfigRoot;
import io.revtree.benchmarks.BusyWriter.Tally;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Roots that share nothing but the store update different children of 10,000 without a pause, on a store that takes 2 ms
 * for each call. One such root alone is the comparison: that is what all together make if one of them always wins.
 */
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class ContendingWriters extends SideBySide {

    private static final int DELAY_MILLIS = 2;
    private static final int WARMUP_SECONDS = 3;
    private static final int MEASURED_SECONDS = 8;

    /** Number of roots, and of threads in each. */
    @Param({"16x4", "4x4", "2x1"})
    public String writers;

    /** Results of all writers together. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Shares {
        public double perSecond;
        public double alonePerSecond;
        public double ratio;
        public double refused;
        public double longestMillis;

        /** Commits of the slowest writer, relative to an equal share. */
        public double leastShare;

        /** The same for the first writer. */
        public double firstShare;

        void set(List<Tally> each, Tally alone, double seconds) {
            Tally all = Tally.sum(each);
            double equalShare = all.commits() / (double) each.size();
            perSecond = all.commits() / seconds;
            alonePerSecond = alone.commits() / seconds;
            ratio = perSecond / alonePerSecond;
            refused = (double) all.refused();
            longestMillis = all.longestNanos() / 1e6;
            leastShare = each.stream().mapToLong(Tally::commits).min().orElse(0) / equalShare;
            firstShare = each.get(0).commits() / equalShare;
        }
    }

    static int roots(String writers) {
        return Integer.parseInt(writers.substring(0, writers.indexOf('x')));
    }

    static int threads(String writers) {
        return Integer.parseInt(writers.substring(writers.indexOf('x') + 1));
    }

    @Benchmark
    public void besideOne(Shares shares) {
        Committers.warmUp(BusyWriter.UNITS, threads(writers));
        Tally alone = run(1).get(0);
        shares.set(run(roots(writers)), alone, MEASURED_SECONDS);
    }

    private List<Tally> run(int roots) {
        try (KvStore memory = KvStores.open(FreshStore.MEMORY)) {
            DelayingStore store = new DelayingStore(memory, DELAY_MILLIS);
            try (ConfigRoot root = ConfigRoot.create(store, Fleet.getDefaultInstance())) {
                BusyWriter.UNITS.fill(root);
            }
            List<BusyWriter> all = IntStream.range(0, roots)
                    .mapToObj(number -> new BusyWriter(store, number, roots, false))
                    .toList();
            store.startDelaying();
            List<CompletableFuture<Tally>> running = new ArrayList<>();
            all.forEach(writer -> running.add(CompletableFuture.supplyAsync(
                    () -> writer.run(threads(writers), WARMUP_SECONDS, MEASURED_SECONDS),
                    run -> new Thread(run).start())));
            List<Tally> tallies = running.stream().map(CompletableFuture::join).toList();
            all.forEach(BusyWriter::close);
            return tallies;
        }
    }
}
