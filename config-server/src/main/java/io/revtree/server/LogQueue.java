package io.revtree.server;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.slf4j.Logger;

/**
 * Bounded queue of the lines about requests, which a thread of its own logs. If nobody reads the log, as behind a full pipe, the
 * requests would otherwise wait for it until the server has no thread left. Thread-safe.
 */
final class LogQueue extends AbstractLifeCycle {

    static final int CHARACTERS_MAX = 4 << 20;

    /** The writer is woken once for all lines of this time, and not for each. */
    private static final long BATCH_MILLIS = 10;

    private static final long STOP_SECONDS_MAX = 5;

    private final Logger log;
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final AtomicLong characters = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "revtree-requests");
        thread.setDaemon(true);
        return thread;
    });

    LogQueue(Logger log) {
        this.log = log;
    }

    /** Logs a line soon, or counts it as dropped if the queue is full. */
    void add(String line) {
        if (characters.get() < CHARACTERS_MAX) {
            characters.addAndGet(line.length());
            lines.add(line);
        } else {
            dropped.incrementAndGet();
        }
        if (isScheduled.compareAndSet(false, true)) {
            try {
                var _ = writer.schedule(this::write, BATCH_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException stopped) {
                write();
            }
        }
    }

    private void write() {
        isScheduled.set(false);
        for (String line = lines.poll(); line != null; line = lines.poll()) {
            characters.addAndGet(-line.length());
            log.info(line);
        }
        long count = dropped.getAndSet(0);
        if (count > 0) {
            log.warn("{} requests have no line in this log, because its reader did not keep up", count);
        }
    }

    @Override
    protected void doStop() throws InterruptedException {
        writer.shutdown(); // the last batch still runs
        var _ = writer.awaitTermination(STOP_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
