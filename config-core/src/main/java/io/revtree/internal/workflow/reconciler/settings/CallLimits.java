package io.revtree.internal.workflow.reconciler.settings;

import io.revtree.internal.util.thread.Retries;
import java.time.Duration;
import java.time.Instant;

/**
 * The limits of a reconciler's calls, the settings of its brakes, and whether it collects garbage.
 *
 * @param callsPerSecond infinite for no limit
 * @param failuresMax the number of failing targets at which the reconciler pauses
 */
public record CallLimits(
        int concurrency,
        Duration timeout,
        Duration backoffFirst,
        Duration backoffMax,
        double callsPerSecond,
        long failuresMax,
        boolean allowsMassRemoval,
        boolean collectsGarbage) {

    /** Returns the pause after an attempt. */
    public Duration backoffAfter(int attempt) {
        return Retries.backoff(backoffFirst, backoffMax, attempt);
    }

    /** Returns the rest of a pause. Its end may be by another machine's clock. */
    public Duration backoffLeft(Instant now, Instant end) {
        Duration left = Duration.between(now, end);
        return left.isNegative() ? Duration.ZERO : left.compareTo(backoffMax) > 0 ? backoffMax : left;
    }

    /** Returns how many calls may run at once for targets that have failed before. These are likely to hang, so they get half, or one. */
    public int concurrentRetriesMax() {
        return Math.max(1, concurrency / 2);
    }
}
