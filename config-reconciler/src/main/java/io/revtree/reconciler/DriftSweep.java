package io.revtree.reconciler;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The position of the search for drift, which visits all targets in the order of their paths once in an interval. Not thread-safe. */
final class DriftSweep {

    /** A process that is restarted more often than the interval must still get to a sweep. */
    private static final long FIRST_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final long intervalNanos;

    private long beginNanos;
    private String last = "";

    DriftSweep(Duration interval) {
        this.intervalNanos = interval.toNanos();
        this.beginNanos = SystemCalls.nanoTime() + Math.min(intervalNanos, FIRST_NANOS_MAX);
    }

    /** Returns the time until the next sweep; not positive while one is under way. */
    long nanosToNext() {
        return beginNanos - SystemCalls.nanoTime();
    }

    /** Returns the path of the last target that was observed; empty at the beginning. */
    String position() {
        return last;
    }

    /** Moves past observations. The sweep is over if there were fewer than asked for. */
    void passed(List<Assignment> observations, int asked) {
        if (observations.size() < asked) {
            last = "";
            beginNanos += Math.max(intervalNanos, -nanosToNext());
        } else if (asked > 0) {
            last = observations.get(asked - 1).path();
        }
    }
}
