package io.revtree;

import io.revtree.Maintenance.CollectOptions;
import io.revtree.Maintenance.Collected;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Thread that prunes old commits and collects garbage from time to time, slowly enough for a program that is busy
 * otherwise. Several processes can do so on one tree: the first time is random, so that they take turns. Thread-safe.
 *
 * <pre>{@code
 * ScheduledPruning pruning = ScheduledPruning.start(
 *         root, () -> Retention.newerThan(Duration.ofDays(30)), Duration.ofHours(1));
 * }</pre>
 */
public final class ScheduledPruning implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledPruning.class);

    /** Leaves most of the store's time to others. */
    private static final long OBJECTS_PER_SECOND_MAX = 10_000;

    /** Maximum time that {@link #close} waits for an interrupted prune to end. */
    private static final long CLOSE_SECONDS_MAX = 10;

    private static final int CLOCK_SKEW_SECONDS_MAX = 60;

    private final ConfigRoot root;
    private final @Nullable Supplier<Retention> retention;
    private final Duration interval;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread daemon = new Thread(work, "revtree-pruning");
        daemon.setDaemon(true);
        return daemon;
    });

    private ScheduledPruning(ConfigRoot root, @Nullable Supplier<Retention> retention, Duration interval) {
        this.root = root;
        this.retention = retention;
        this.interval = interval;
    }

    /**
     * Starts to prune a tree regularly. Each run is logged. A failure also goes to {@link ConfigObserver#cleaningFailed}, and ends nothing.
     *
     * @param root the tree, which must stay open until this is closed
     * @param retention returns what to keep; it is asked each time, because a rule such as {@link Retention#since} names
     *     a moment
     * @param interval the time between the end of one run and the start of the next; the first run is within it
     * @return the thread, to be closed before the root
     * @throws IllegalArgumentException if the interval is less than a millisecond or more than a thousand years
     */
    public static ScheduledPruning start(ConfigRoot root, Supplier<Retention> retention, Duration interval) {
        return schedule(root, Objects.requireNonNull(retention, "retention"), interval);
    }

    /**
     * Starts to collect garbage regularly, as {@link #start} does, but keeps all history.
     *
     * @param root the tree, which must stay open until this is closed
     * @param interval the time between the end of one run and the start of the next; the first run is within it
     * @return the thread, to be closed before the root
     * @throws IllegalArgumentException if the interval is less than a millisecond or more than a thousand years
     */
    public static ScheduledPruning startCollecting(ConfigRoot root, Duration interval) {
        return schedule(root, null, interval);
    }

    private static ScheduledPruning schedule(
            ConfigRoot root, @Nullable Supplier<Retention> retention, Duration interval) {
        if (interval.compareTo(Duration.ofMillis(1)) < 0 || interval.compareTo(Retention.AGE_MAX) > 0) {
            throw new IllegalArgumentException(
                    "the interval between two prunes is at least 1 ms and at most a thousand years, not " + interval);
        }
        long millis = interval.toMillis();
        ScheduledPruning pruning = new ScheduledPruning(root, retention, interval);
        ScheduledFuture<?> _ = pruning.thread.scheduleWithFixedDelay(
                pruning::run, ThreadLocalRandom.current().nextLong(millis), millis, TimeUnit.MILLISECONDS);
        return pruning;
    }

    private void run() {
        String step = "prune old commits";
        try {
            if (retention != null) {
                prune(retention.get());
            }
            step = "collect garbage";
            Collected collected = Maintenance.collectGarbage(
                    root, CollectOptions.standard().withObjectsPerSecondMax(OBJECTS_PER_SECOND_MAX));
            LOG.info("collected garbage: deleted {} objects, kept {}", collected.dead(), collected.live());
        } catch (Throwable e) { // whatever fails, even for lack of memory, the next time must come
            if (!thread.isShutdown()) {
                LOG.warn("could not {}; the next try is in {}", step, interval, e);
                root.repository().settings().observer().cleaningFailed(e);
            }
        }
    }

    private void prune(Retention rule) {
        // The moment may come from either clock, or from a commit of a machine whose clock is a little ahead.
        Instant now = Collections.max(
                List.of(Instant.now(), root.repository().settings().clock().instant()));
        Pruned pruned = root.prune(rule.notAfter(now.plusSeconds(CLOCK_SKEW_SECONDS_MAX)));
        LOG.info(
                "pruned the history: dropped {} commits{}, kept {}",
                pruned.dropped(),
                pruned.newest() == null ? "" : " up to " + pruned.newest().time(),
                pruned.kept());
    }

    /** Ends the thread. A prune or collection in progress is interrupted, which is safe. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            boolean _ = thread.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
