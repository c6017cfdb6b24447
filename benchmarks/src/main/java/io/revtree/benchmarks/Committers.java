package io.revtree.benchmarks;

import com.google.protobuf.Message;
import io.revtree.ConfigRoot;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/** Pool of threads that commit single updates to one tree, each thread to children of its own. */
final class Committers implements AutoCloseable {

    private static final int WARMUP_COMMITS = 20_000;

    private final ConfigRoot root;
    private final Units units;
    private final int threads;
    private final ExecutorService pool;
    private final AtomicLong versions = new AtomicLong();

    Committers(ConfigRoot root, Units units, int threads) {
        this.root = root;
        this.units = units;
        this.threads = threads;
        this.pool = Executors.newFixedThreadPool(threads);
    }

    /** Makes commits to a tree in memory, so that the JVM has compiled the code before a server is measured. */
    static void warmUp(Units units, int threads) {
        try (FreshStore memory = FreshStore.open(FreshStore.MEMORY);
                ConfigRoot root = units.fill(memory.store());
                Committers one = new Committers(root, units, 1);
                Committers many = new Committers(root, units, threads)) {
            one.commit(WARMUP_COMMITS);
            many.commit(WARMUP_COMMITS);
            many.transact(WARMUP_COMMITS);
        }
    }

    /**
     * Makes commits with all threads.
     *
     * @param count the number of commits of all threads together
     */
    void commit(int count) {
        inAllThreads(thread -> Executors.callable(() -> commit(thread, count / threads, root::update)));
    }

    /** Makes commits as {@link #commit(int)} does, each in a transaction. */
    void transact(int count) {
        BiConsumer<String, Message> update = (path, unit) -> root.transactVoid(tx -> tx.update(path, unit));
        inAllThreads(thread -> Executors.callable(() -> commit(thread, count / threads, update)));
    }

    /** Runs a task in each thread and waits for all results. */
    <R> List<R> inAllThreads(Work<R> work) {
        List<Future<R>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            running.add(pool.submit(work.of(i)));
        }
        List<R> results = new ArrayList<>();
        try {
            for (Future<R> result : running) {
                results.add(result.get());
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return results;
    }

    /** Source of the task for each thread. */
    interface Work<R> {
        Callable<R> of(int thread);
    }

    private void commit(int thread, int count, BiConsumer<String, Message> update) {
        int perThread = units.count() / threads;
        SplittableRandom random = new SplittableRandom(versions.get() + thread);
        for (int i = 0; i < count; i++) {
            int chosen = thread * perThread + random.nextInt(perThread);
            update.accept(units.path(chosen), units.unit(chosen, versions.incrementAndGet()));
        }
    }

    @Override
    public void close() {
        pool.shutdown();
    }
}
