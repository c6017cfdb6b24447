package io.revtree.metrics;

import io.micrometer.core.instrument.Clock;
import io.revtree.status.ReconcilerStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the status of all reconcilers for the gauges of a scrape, which share one read. At most one read is open, in a thread of its
 * own, so a store that hangs delays a scrape only by a fixed wait. Thread-safe.
 */
final class StatusReader {

    private static final Logger LOG = LoggerFactory.getLogger(StatusReader.class);

    /** Micrometer does not tell where a scrape begins, so gauges that are read within this time count as one scrape. */
    static final Duration SCRAPE = Duration.ofSeconds(2);

    /** The greatest age of a read that was too slow for its own scrape, and serves the next one. */
    static final Duration LATE_MAX = Duration.ofMinutes(2);

    private record Reading(Map<String, ReconcilerStatus> byName, long beganNanos) {}

    private final Supplier<Map<String, ReconcilerStatus>> source;
    private final Clock clock;
    private final Duration wait;

    /** The read that no scrape has shown yet. */
    private @Nullable CompletableFuture<Reading> unshown;

    private @Nullable Reading shown;
    private long shownUntilNanos;
    private boolean isFailing;

    StatusReader(Supplier<Map<String, ReconcilerStatus>> source, Clock clock, Duration wait) {
        this.source = source;
        this.clock = clock;
        this.wait = wait;
        this.shownUntilNanos = clock.monotonicTime();
    }

    /** Begins a read unless there is one, and does not wait for it. */
    synchronized void begin() {
        unshown = read();
    }

    /** Returns the status of each reconciler by its name; null if it is unknown. */
    synchronized @Nullable Map<String, ReconcilerStatus> current() {
        if (clock.monotonicTime() - shownUntilNanos >= 0) {
            shown = next();
            shownUntilNanos = clock.monotonicTime() + SCRAPE.toNanos();
        }
        return shown == null ? null : shown.byName();
    }

    private @Nullable Reading next() {
        Reading late = null;
        if (unshown != null && unshown.isDone()) {
            late = unshown.isCompletedExceptionally() ? null : unshown.join();
            unshown = null;
        }
        try {
            Reading fresh = read().get(wait.toNanos(), TimeUnit.NANOSECONDS);
            unshown = null;
            isFailing = false;
            return fresh;
        } catch (TimeoutException e) {
            // A read of very many due targets can be too slow for every scrape, just when the numbers matter most.
            return late != null && clock.monotonicTime() - late.beganNanos() <= LATE_MAX.toNanos() ? late : null;
        } catch (ExecutionException e) {
            if (!isFailing) {
                LOG.warn("the metrics of reconcilers are unknown: {}", String.valueOf(e.getCause()));
            }
            unshown = null;
            isFailing = true;
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private CompletableFuture<Reading> read() {
        if (unshown == null) {
            long began = clock.monotonicTime();
            unshown = CompletableFuture.supplyAsync(() -> new Reading(source.get(), began), task -> {
                Thread thread = new Thread(task, "revtree-metrics");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return unshown;
    }
}
