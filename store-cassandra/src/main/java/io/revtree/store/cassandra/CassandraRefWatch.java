package io.revtree.store.cassandra;

import io.revtree.store.RefHints;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Poller that reports which refs have changed.
 *
 * <p>It runs in a thread of its own, which starts with the first listener. A failed poll loses nothing, because the
 * next successful one is compared with the last successful one. Thread-safe.
 */
final class CassandraRefWatch {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.cassandra.RefWatch");
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);

    private final Duration interval;
    private final RefHints hints;
    private final Supplier<Map<String, Long>> readVersions;
    private final Thread thread;
    private boolean started; // guarded by this
    private boolean stopped; // guarded by this

    /** @param readVersions returns the refs, each with a number that changes when the ref moves */
    CassandraRefWatch(String store, Duration interval, RefHints hints, Supplier<Map<String, Long>> readVersions) {
        this.interval = interval;
        this.hints = hints;
        this.readVersions = readVersions;
        this.thread = new Thread(this::run, "revtree-watch " + store);
        thread.setDaemon(true);
    }

    synchronized void start() {
        if (!started && !stopped) {
            started = true;
            thread.start();
        }
    }

    /** Prevents further polls; one that is running continues. */
    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    /**
     * Waits for the thread to end, for {@link #STOP_WAIT} at most, because a running poll can delay it. To be called
     * after {@link #stop}.
     */
    void awaitStop() {
        if (Thread.currentThread() == thread) {
            return;
        }
        try {
            thread.join(STOP_WAIT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        @Nullable Map<String, Long> last = null;
        String fault = "";
        do {
            try {
                Map<String, Long> now = readVersions.get();
                compare(last, now);
                last = now;
                fault = "";
            } catch (StoreException e) {
                if (!fault.equals(String.valueOf(e.getMessage())) && !isStopped()) {
                    fault = String.valueOf(e.getMessage());
                    LOG.warn("Changes of refs cannot be noticed until this is resolved: {}", fault);
                }
            }
        } while (awaitNextPoll());
    }

    private void compare(@Nullable Map<String, Long> last, Map<String, Long> now) {
        if (last == null) {
            // A listener may have registered before refs were written that this first poll already contains.
            hints.anyChanged();
            return;
        }
        now.forEach((name, moved) -> {
            if (!moved.equals(last.get(name))) {
                hints.changed(name);
            }
        });
        last.keySet().stream().filter(name -> !now.containsKey(name)).forEach(hints::changed);
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    /** Waits for the time of the next poll. Returns false if the watch was stopped instead. */
    private synchronized boolean awaitNextPoll() {
        long deadline = System.nanoTime() + interval.toNanos();
        for (long left = interval.toNanos(); left > 0 && !stopped; left = deadline - System.nanoTime()) {
            try {
                wait(left / 1_000_000, (int) (left % 1_000_000));
            } catch (InterruptedException e) {
                return false;
            }
        }
        return !stopped;
    }
}
