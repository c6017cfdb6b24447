package io.revtree.reconciler;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot.Kind;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.reconciler.internal.engine.Ranking;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The due targets of one tenure, in the order in which they are called. It only mirrors the records, by their differences, so the
 * edits of other processes arrive in the same way as the own ones. Not thread-safe.
 */
final class DueQueue {

    private final long tenure;
    private final long beganNanos = SystemCalls.nanoTime();
    private final Clock clock;
    private final CallLimits limits;

    private Lane urgent = new Lane();
    private Lane ordinary = new Lane();
    private @Nullable LedgerSnapshot known;

    /** Creates an empty queue, once the records have the number of the tenure. */
    DueQueue(long tenure, Clock clock, CallLimits limits) {
        this.tenure = tenure;
        this.clock = clock;
        this.limits = limits;
    }

    long tenure() {
        return tenure;
    }

    /** Returns the targets that are due because a commit was rolled back; null while a pause holds even these. */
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
    void update(LedgerSnapshot snapshot) {
        LedgerSnapshot earlier = known;
        known = null;
        if (earlier == null) {
            urgent = new Lane();
            ordinary = new Lane();
        }
        snapshot.changesSince(earlier, (path, entry) -> {
            boolean isUrgent = entry != null && entry.isUrgent();
            urgent.set(path, isUrgent ? entry : null);
            ordinary.set(path, isUrgent ? null : entry);
        });
        urgent.releaseAdditions();
        ordinary.releaseAdditions();
        known = snapshot;
    }

    private long elapsed() {
        return SystemCalls.nanoTime() - beganNanos;
    }

    /** The targets of one priority. */
    final class Lane {

        private final Set<String> fresh = new LinkedHashSet<>();

        /** The fresh targets that go first, because the first call of their move may have wiped their devices. */
        private final Set<String> arrivals = new LinkedHashSet<>();

        /** The fresh targets that go next, so that a revert does not wait for a large wave. They are in {@link #fresh} too. */
        private final Set<String> freed = new LinkedHashSet<>();

        /** Those of the {@link #additions} that join them. */
        private final Set<String> addedFreed = new HashSet<>();

        /** The targets that have failed, or that a former holder may still be calling, by the time of the tenure when they are ready. */
        private final Ranking delayed = new Ranking();

        /** The removals whose first call has not ended, by their commits. */
        private final Ranking removals = new Ranking();

        /** The additions that wait for the removals up to their commits, since any of these may be of the same device. */
        private final Ranking additions = new Ranking();

        private void set(String path, LedgerSnapshot.@Nullable Entry entry) {
            if (entry != null && entry.kind() == Kind.ADDITION && removals.contains(path)) {
                fresh.remove(path); // its node is back, and waits like any other
            }
            arrivals.remove(path);
            freed.remove(path);
            addedFreed.remove(path);
            delayed.remove(path);
            removals.remove(path);
            additions.remove(path);
            // A target whose call has begun loses its place, so that one which keeps changing does not starve the
            // others.
            if (entry == null || entry.hasFailed() || entry.openLease() != 0 || entry.kind() == Kind.ARRIVAL) {
                fresh.remove(path);
            }
            if (entry == null) {
                return;
            }
            if (entry.kind() == Kind.REMOVAL && !entry.hasFailed()) {
                removals.add(path, entry.since());
            }
            Instant nextTry = entry.nextTry();
            // An open call of this tenure is running, or was never started because the answer of the store was lost.
            if (entry.openLease() != 0 && entry.openLease() != tenure) {
                delayed.add(path, entry.openTimeout().toNanos());
            } else if (!entry.hasFailed()) {
                addFresh(path, entry);
            } else if (nextTry == null) {
                // A mended or retried target goes before those that only wait for their next try.
                delayed.add(path, -elapsed());
            } else if (nextTry.isBefore(clock.instant())) {
                // Targets that were held together go in the order of their backoffs, so that all get a turn.
                delayed.add(
                        path,
                        Math.max(
                                0,
                                elapsed() - TimeUnit.NANOSECONDS.convert(Duration.between(nextTry, clock.instant()))));
            } else {
                delayed.add(
                        path,
                        elapsed() + limits.backoffLeft(clock.instant(), nextTry).toNanos());
            }
        }

        private void addFresh(String path, LedgerSnapshot.Entry entry) {
            if (entry.isFree() && entry.kind() != Kind.ARRIVAL) {
                (entry.kind() == Kind.ADDITION ? addedFreed : freed).add(path);
            }
            switch (entry.kind()) {
                case ARRIVAL -> arrivals.add(path);
                case ADDITION -> additions.add(path, entry.since());
                case REMOVAL, UPDATE -> fresh.add(path);
            }
        }

        private void releaseAdditions() {
            while (additions.lowest() < removals.lowest()) {
                String path = additions.removeLowest();
                fresh.add(path);
                if (addedFreed.remove(path)) {
                    freed.add(path);
                }
            }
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
            return Stream.concat(arrivals.stream(), Stream.concat(freed.stream(), fresh.stream()))
                    .distinct()
                    .filter(isBusy.negate())
                    .limit(limit)
                    .toList();
        }

        /** Returns the first targets whose delay is over. */
        List<String> retries(int limit, Predicate<String> isBusy) {
            long now = elapsed();
            return delayed.ascending()
                    .takeWhile(each -> each.rank() <= now)
                    .map(Ranking.Ranked::path)
                    .filter(isBusy.negate())
                    .limit(limit)
                    .toList();
        }

        /** Returns the time until the next delay is over, which may be negative; {@link Long#MAX_VALUE} if there is none. */
        private long nanosToRetry(Predicate<String> isBusy) {
            return delayed.ascending()
                    .filter(each -> !isBusy.test(each.path()))
                    .mapToLong(each -> each.rank() - elapsed())
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
        }
    }
}
