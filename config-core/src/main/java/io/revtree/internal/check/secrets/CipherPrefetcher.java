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
 * Encryption and decryption on all cores, ahead of the thread that needs the results. A rehearsal of that thread's work names the tasks,
 * and these only fill the tables in which it looks first. So results, errors and their order are those of a single thread. Thread-safe.
 */
final class CipherAhead {

    /** The number of operations from which a rehearsal and other threads pay. */
    static final int MANY = 16;

    /** Keeps the cores busy for about a tenth of a second, which is also the delay of progress and of an interrupt. */
    private static final int BATCH_TASKS = 128 * Runtime.getRuntime().availableProcessors();

    private final LongSupplier count;
    private final String done;

    /** Stays set, since the queue of a branch holds an interrupt back while the commit is tried again. */
    private volatile boolean isInterrupted;

    /**
     * Prepares the work of one commit.
     *
     * @param count returns the number of secrets in the tables
     * @param done the word for these in lines of progress
     */
    CipherAhead(LongSupplier count, String done) {
        this.count = count;
        this.done = done;
    }

    /**
     * Returns the items for one loop. Once that loop has used the cipher {@value #MANY} times, the rest of them is rehearsed. So a loop
     * with few new secrets pays nothing, and neither does another try of the commit.
     */
    <T> Iterable<T> over(Collection<T> items, BiConsumer<Stream<T>, Executor> rehearsal) {
        return () -> new Iterator<T>() {
            private final Iterator<T> all = items.iterator();
            private final long countBefore = count.getAsLong();
            private int taken;
            private boolean isRehearsed;

            @Override
            public boolean hasNext() {
                return all.hasNext();
            }

            @Override
            public T next() {
                refuseIfInterrupted();
                if (!isRehearsed && count.getAsLong() - countBefore >= MANY) {
                    isRehearsed = true;
                    run(tasks -> rehearsal.accept(items.stream().skip(taken), tasks));
                }
                taken++;
                return all.next();
            }
        };
    }

    /**
     * Runs the tasks that a rehearsal names, unless they are few. No task outlives this call.
     *
     * @throws CommitWithdrawnException if the thread is interrupted
     */
    void run(Consumer<Executor> rehearsal) {
        List<Runnable> batch = new ArrayList<>();
        try {
            rehearsal.accept(task -> {
                batch.add(task);
                if (batch.size() == BATCH_TASKS) {
                    complete(batch);
                }
            });
            if (batch.size() >= MANY) {
                complete(batch);
            }
        } catch (CommitWithdrawnException | StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            // The real work meets this fault too, after those that come before it.
        }
    }

    private void refuseIfInterrupted() {
        if (isInterrupted) {
            throw new CommitWithdrawnException("the commit was interrupted while its secrets were " + done
                    + ", and nothing was committed; begin it again");
        }
    }

    private void complete(List<Runnable> batch) {
        if (Thread.currentThread().isInterrupted()) {
            isInterrupted = true;
        }
        refuseIfInterrupted();
        long before = count.getAsLong();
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
        if (count.getAsLong() > before) {
            SecretProgress.report(count.getAsLong(), done);
        }
    }
}
