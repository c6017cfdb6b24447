package io.revtree.metrics;

import io.micrometer.core.instrument.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a status from the store for the gauges of a scrape, which share one read. At most one read is open, in a thread of its
 * own, so a store that hangs delays a scrape only by a fixed wait. Thread-safe.
 */
final class StatusReader<T> {

    private static final Logger LOG = LoggerFactory.getLogger(StatusReader.class);

    /** Micrometer does not tell where a scrape begins, so gauges that are read within this time count as one scrape. */
    static final Duration SCRAPE = Duration.ofSeconds(2);

    /** The longest time for which a scrape waits for a read. */
    static final Duration WAIT = Duration.ofSeconds(2);

    /** The greatest age of a read that was too slow for its own scrape, and serves the next one. */
    static final Duration LATE_MAX = Duration.ofMinutes(2);

    private record Reading<T>(T status, long beganNanos) {}

    private final String subject;
    private final Supplier<T> source;
    private final Clock clock;
    private final Duration wait;

    /** The read that no scrape has shown yet. */
    private @Nullable CompletableFuture<Reading<T>> unshown;

    private @Nullable Reading<T> shown;
    private long shownUntilNanos;
    private boolean isFailing;

    /** @param subject what the status is of, for the log */
    StatusReader(String subject, Supplier<T> source, Clock clock, Duration wait) {
        this.subject = subject;
        this.source = source;
        this.clock = clock;
        this.wait = wait;
        this.shownUntilNanos = clock.monotonicTime();
    }

    /** Begins a read unless there is one, and does not wait for it. */
    synchronized void begin() {
        unshown = read();
    }

    /** Returns the status; null if it is unknown. */
    synchronized @Nullable T current() {
        if (clock.monotonicTime() - shownUntilNanos >= 0) {
            shown = next();
            shownUntilNanos = clock.monotonicTime() + SCRAPE.toNanos();
        }
        return shown == null ? null : shown.status();
    }

    private @Nullable Reading<T> next() {
        Reading<T> late = null;
        if (unshown != null && unshown.isDone()) {
            late = unshown.isCompletedExceptionally() ? null : unshown.join();
            unshown = null;
        }
        try {
            Reading<T> fresh = read().get(wait.toNanos(), TimeUnit.NANOSECONDS);
            unshown = null;
            isFailing = false;
            return fresh;
        } catch (TimeoutException e) {
            // A read of very many due targets can be too slow for every scrape, just when the numbers matter most.
            return late != null && clock.monotonicTime() - late.beganNanos() <= LATE_MAX.toNanos() ? late : null;
        } catch (ExecutionException e) {
            if (!isFailing) {
                LOG.warn("the metrics of {} are unknown: {}", subject, String.valueOf(e.getCause()));
            }
            unshown = null;
            isFailing = true;
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private CompletableFuture<Reading<T>> read() {
        if (unshown == null) {
            long began = clock.monotonicTime();
            unshown = CompletableFuture.supplyAsync(() -> new Reading<>(source.get(), began), task -> {
                Thread thread = new Thread(task, "revtree-metrics");
                thread.setDaemon(true);
                thread.start();
            });
        }
        return unshown;
    }
}
