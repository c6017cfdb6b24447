package io.revtree.benchmarks;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import io.revtree.ContentionException;
import io.revtree.Schema;
import io.revtree.benchmarks.proto.Fleet;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * One of several writers of a tree: a root with a cache of its own, whose threads update children without a pause. No two
 * threads update the same child, but the children of all threads are mixed in the container.
 */
final class BusyWriter implements AutoCloseable {

    static final Units UNITS = new Units(10_000, 1);

    private final ConfigRoot root;
    private final int number;
    private final int writers;
    private final boolean transacts;

    /** Results of the measured time. A commit counts if it ends in that time; its wait also counts if it ends later. */
    record Tally(long commits, long refused, long longestNanos) {

        static Tally sum(List<Tally> all) {
            return new Tally(
                    all.stream().mapToLong(Tally::commits).sum(),
                    all.stream().mapToLong(Tally::refused).sum(),
                    all.stream().mapToLong(Tally::longestNanos).max().orElse(0));
        }

        static Tally parse(String line) {
            String[] words = line.split(" ", -1);
            return new Tally(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
        }

        String line() {
            return commits + " " + refused + " " + longestNanos;
        }
    }

    /**
     * @param number which of the writers this is, from 0
     * @param transacts whether each update is a transaction
     */
    BusyWriter(KvStore store, int number, int writers, boolean transacts) {
        this.root =
                ConfigRoot.builder(store, Schema.of(Fleet.getDefaultInstance())).open(Fleet.getDefaultInstance());
        this.number = number;
        this.writers = writers;
        this.transacts = transacts;

        for (int i = 0; i < UNITS.count(); i++) {
            var _ = root.get(UNITS.path(i)); // a process that has run for a while has the tree in its cache
        }
    }

    /** Runs a writer as a process: URL, number, writers, transacts. Each line of input, a number of threads, is answered by a tally. */
    public static void main(String[] args) {
        Committers.warmUp(UNITS, 2);
        try (KvStore store = KvStores.open(args[0]);
                BusyWriter writer = new BusyWriter(
                        store, Integer.parseInt(args[1]), Integer.parseInt(args[2]), Boolean.parseBoolean(args[3]))) {
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(threads ->
                            System.out.println(writer.run(Integer.parseInt(threads), 1, EngineWriters.BLOCK_SECONDS)
                                    .line()));
        }
    }

    Tally run(int threads, int warmupSeconds, int measuredSeconds) {
        long from = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmupSeconds);
        long until = from + TimeUnit.SECONDS.toNanos(measuredSeconds);
        try (Committers pool = new Committers(root, UNITS, threads)) {
            return Tally.sum(pool.inAllThreads(
                    thread -> () -> commit(number * threads + thread, writers * threads, from, until)));
        }
    }

    private Tally commit(int thread, int all, long from, long until) {
        SplittableRandom random = new SplittableRandom(from + thread);
        long commits = 0;
        long refused = 0;
        long longest = 0;
        for (long begin = System.nanoTime(); begin - until < 0; begin = System.nanoTime()) {
            int chosen = random.nextInt(UNITS.count() / all) * all + thread;
            boolean landed = true;
            try {
                update(UNITS.path(chosen), UNITS.unit(chosen, random.nextInt(Integer.MAX_VALUE)));
            } catch (ContentionException e) {
                landed = false;
            }
            long end = System.nanoTime();
            if (end - from >= 0) {
                commits += landed && end - until < 0 ? 1 : 0;
                refused += landed ? 0 : 1;
                longest = Math.max(longest, end - begin);
            }
        }
        return new Tally(commits, refused, longest);
    }

    private void update(String path, Message unit) {
        if (transacts) {
            root.transactVoid(tx -> tx.update(path, unit));
        } else {
            root.update(path, unit);
        }
    }

    @Override
    public void close() {
        root.close();
    }
}
