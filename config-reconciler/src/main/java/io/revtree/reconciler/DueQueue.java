package io.revtree.reconciler;

import io.revtree.ledger.Agenda;
import io.revtree.thread.SystemCalls;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The due targets of one tenure, in the order in which they are called. It only mirrors the records, by their differences, so the
 * edits of other processes arrive in the same way as the own ones. Not thread-safe.
 */
final class DueQueue {

    /** A target that has failed, or that a former holder may still be calling. Its time counts from the beginning of the tenure. */
    private record Delayed(long readyNanos, String path) {}

    private final long tenure;
    private final long beganNanos = SystemCalls.nanoTime();
    private final Clock clock;
    private final Duration backoffMax;

    private Lane urgent = new Lane();
    private Lane ordinary = new Lane();
    private @Nullable Agenda known;

    /** Creates an empty queue, once the records have the number of the tenure. */
    DueQueue(long tenure, Clock clock, Duration backoffMax) {
        this.tenure = tenure;
        this.clock = clock;
        this.backoffMax = backoffMax;
    }

    long tenure() {
        return tenure;
    }

    /** Returns the state of the records that the queue mirrors; null if its last update failed. */
    @Nullable
    Agenda agenda() {
        return known;
    }

    /** Returns the targets that are due because a commit was taken back; null while a pause holds even these. */
    @Nullable
    Lane urgent() {
        return known == null || !known.passesUrgent() ? null : urgent;
    }

    /** Returns the other targets; null during any pause. */
    @Nullable
    Lane ordinary() {
        return known == null || known.isPaused() ? null : ordinary;
    }

    /** Takes over a newer state of the records. After a failure, the next call starts anew. */
    void update(Agenda agenda) {
        Agenda earlier = known;
        known = null;
        if (earlier == null) {
            urgent = new Lane();
            ordinary = new Lane();
        }
        agenda.changesSince(earlier, (path, entry) -> {
            boolean isUrgent = entry != null && entry.isUrgent();
            urgent.set(path, isUrgent ? entry : null);
            ordinary.set(path, isUrgent ? null : entry);
        });
        known = agenda;
    }

    private long elapsed() {
        return SystemCalls.nanoTime() - beganNanos;
    }

    /** The targets of one priority. */
    final class Lane {

        private final Set<String> fresh = new LinkedHashSet<>();
        private final NavigableSet<Delayed> delayed =
                new TreeSet<>(Comparator.comparingLong(Delayed::readyNanos).thenComparing(Delayed::path));
        private final Map<String, Delayed> delayedByPath = new HashMap<>();

        private void set(String path, Agenda.@Nullable Entry entry) {
            Delayed old = delayedByPath.remove(path);
            if (old != null) {
                delayed.remove(old);
            }
            // A target whose call has begun loses its place, so that one which keeps changing does not starve the
            // others.
            if (entry == null || entry.hasFailed() || entry.openLease() != 0) {
                fresh.remove(path);
            }
            if (entry == null) {
                return;
            }
            Instant nextTry = entry.nextTry();
            // An open call of this tenure is running, or was never started because the answer of the store was lost.
            if (entry.openLease() != 0 && entry.openLease() != tenure) {
                delay(path, entry.openTimeout().toNanos());
            } else if (!entry.hasFailed()) {
                fresh.add(path);
            } else if (nextTry == null) {
                delay(
                        path,
                        -elapsed()); // a mended or retried target goes before those that only wait for their next try
            } else {
                delay(path, elapsed() + backoffLeft(nextTry));
            }
        }

        private void delay(String path, long readyNanos) {
            Delayed next = new Delayed(readyNanos, path);
            delayed.add(next);
            delayedByPath.put(path, next);
        }

        /** The time may be that of another machine's clock. */
        private long backoffLeft(Instant nextTry) {
            Duration left = Duration.between(clock.instant(), nextTry);
            return left.isNegative() ? 0 : (left.compareTo(backoffMax) > 0 ? backoffMax : left).toNanos();
        }

        /** Returns the time until one of these targets can have a slot; {@link Long#MAX_VALUE} for never. */
        long nanosToCall(OpenCalls.Slots slots, Predicate<String> isBusy) {
            if (!fresh(1, isBusy).isEmpty()) {
                return 0;
            }
            return slots.slow() > 0 ? nanosToRetry(isBusy) : Long.MAX_VALUE;
        }

        /** Returns the first targets that have not failed. */
        List<String> fresh(int limit, Predicate<String> isBusy) {
            return fresh.stream().filter(isBusy.negate()).limit(limit).toList();
        }

        /** Returns the first targets whose delay is over. */
        List<String> retries(int limit, Predicate<String> isBusy) {
            long now = elapsed();
            return delayed.stream()
                    .takeWhile(each -> each.readyNanos <= now)
                    .map(Delayed::path)
                    .filter(isBusy.negate())
                    .limit(limit)
                    .toList();
        }

        /** Returns the time until the next delay is over, which may be negative; {@link Long#MAX_VALUE} if there is none. */
        private long nanosToRetry(Predicate<String> isBusy) {
            return delayed.stream()
                    .filter(each -> !isBusy.test(each.path))
                    .mapToLong(each -> each.readyNanos - elapsed())
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        }
    }
}
