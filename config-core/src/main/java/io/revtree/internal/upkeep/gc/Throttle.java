package io.revtree.internal.upkeep.gc;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.internal.util.thread.SystemCalls;
import java.util.concurrent.TimeUnit;

/**
 * Rate limit for a collection, which also ends it when its thread is interrupted. Unused capacity is not saved up.
 * For one thread.
 */
final class Throttle {

    private final long perSecondMax;
    private long freeAtNanos = SystemCalls.nanoTime();

    /**
     * Creates a limit.
     *
     * @param perSecondMax units per second; 0 for no limit
     */
    Throttle(long perSecondMax) {
        this.perSecondMax = perSecondMax;
    }

    /**
     * Waits until this many units may be processed.
     *
     * @throws ConfigException if the thread is interrupted before that
     */
    void take(long units) {
        checkInterrupt();
        if (perSecondMax == 0) {
            return;
        }
        long now = SystemCalls.nanoTime();
        for (long left = freeAtNanos - now; left > 0; left = freeAtNanos - SystemCalls.nanoTime()) {
            SystemCalls.parkNanos(this, left);
            checkInterrupt();
        }
        long from = freeAtNanos - now > 0 ? freeAtNanos : now;
        freeAtNanos = from + (long) (TimeUnit.SECONDS.toNanos(1) * (double) units / perSecondMax);
    }

    private static void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw new ConfigException(
                    FaultKind.TRY_AGAIN,
                    null,
                    "the collection was stopped because its thread was interrupted;"
                            + " this is harmless, and the next collection deletes the rest");
        }
    }
}
