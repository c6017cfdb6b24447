package io.revtree.internal.check.secrets;

import io.revtree.CommitWithdrawnException;
import io.revtree.internal.util.thread.SecretProgress;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.StoreException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A prefetcher that fills a commit's cache of encrypted and decrypted secrets on all cores. The commit itself stays a loop in one thread,
 * so its results and the order of its errors do not depend on this class. Thread-safe.
 *
 * <p>Suppose an import seals the passwords of 10,000 nodes. Its loop seals the first 16 itself. The rest of the loop is then run once as a
 * <i>rehearsal</i>: a dry run that changes nothing, and submits a task for each password instead of sealing it. The tasks run in parallel,
 * and put their results into the cache. The real loop continues, and finds them there.
 */
final class CipherPrefetcher {

    /** The least number of operations that is worth a rehearsal and other threads. */
    static final int PARALLEL_MIN = 16;

    /** Keeps the cores busy for about a tenth of a second, which is also the delay of progress and of an interrupt. */
    private static final int BATCH_TASKS = 128 * Runtime.getRuntime().availableProcessors();

    private final LongSupplier cachedCount;
    private final String participle;

    /** Stays set, since the queue of a branch holds an interrupt back while the commit is tried again. */
    private volatile boolean isInterrupted;

    /**
     * Prepares the work of one commit.
     *
     * @param cachedCount returns the number of secrets in the cache
     * @param participle the word in lines of progress, such as "sealed"
     */
    CipherPrefetcher(LongSupplier cachedCount, String participle) {
        this.cachedCount = cachedCount;
        this.participle = participle;
    }

    /**
     * Returns the items for one loop, which prefetch for the remaining items once the loop has used the cipher {@value #PARALLEL_MIN} times.
     * So a loop with few new secrets pays nothing, and neither does a retry of the commit.
     */
    <T> Iterable<T> prefetching(Collection<T> items, BiConsumer<Stream<T>, Executor> rehearsal) {
        return () -> new Iterator<T>() {
            private final Iterator<T> all = items.iterator();
            private final long cachedBefore = cachedCount.getAsLong();
            private int taken;
            private boolean isRehearsed;

            @Override
            public boolean hasNext() {
                return all.hasNext();
            }

            @Override
            public T next() {
                refuseIfInterrupted();
                if (!isRehearsed && cachedCount.getAsLong() - cachedBefore >= PARALLEL_MIN) {
                    isRehearsed = true;
                    prefetch(tasks -> rehearsal.accept(items.stream().skip(taken), tasks));
                }
                taken++;
                return all.next();
            }
        };
    }

    /**
     * Runs the tasks that a rehearsal submits, unless they are few. No task outlives this call.
     *
     * @throws CommitWithdrawnException if the thread is interrupted
     */
    void prefetch(Consumer<Executor> rehearsal) {
        List<Runnable> batch = new ArrayList<>();
        try {
            rehearsal.accept(task -> {
                batch.add(task);
                if (batch.size() == BATCH_TASKS) {
                    runInParallel(batch);
                }
            });
            if (batch.size() >= PARALLEL_MIN) {
                runInParallel(batch);
            }
        } catch (CommitWithdrawnException | StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            // The real loop will meet the same fault, and may have an earlier one to report.
        }
    }

    private void refuseIfInterrupted() {
        if (isInterrupted) {
            throw new CommitWithdrawnException("the commit was interrupted while its secrets were " + participle
                    + ", and nothing was committed; begin it again");
        }
    }

    private void runInParallel(List<Runnable> batch) {
        if (Thread.currentThread().isInterrupted()) {
            isInterrupted = true;
        }
        refuseIfInterrupted();
        long before = cachedCount.getAsLong();
        AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        (SystemCalls.isSimulated() ? batch.stream() : batch.parallelStream()).forEach(task -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                failure.set(e); // a stream that fails does not wait for its other tasks
            }
        });
        batch.clear();
        RuntimeException failed = failure.get();
        if (failed != null) {
            throw failed;
        }
        if (cachedCount.getAsLong() > before) {
            SecretProgress.report(cachedCount.getAsLong(), participle);
        }
    }
}
