package io.revtree.it.stand;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition. */
public final class Eventually {

    /** Default timeout, long enough for servers to start on a busy machine. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final long PAUSE_NANOS_MIN = 5_000_000;
    private static final long PAUSE_NANOS_MAX = 250_000_000;

    private Eventually() {}

    /**
     * Repeats a check until it returns true. An exception counts as false; the last one is the cause of the failure at
     * the timeout.
     */
    public static void holds(String what, Callable<Boolean> condition) {
        holds(what, PATIENCE, condition);
    }

    /** Like the other method, with a timeout. */
    public static void holds(String what, Duration patience, Callable<Boolean> condition) {
        long began = System.nanoTime();
        long deadline = began + patience.toNanos();
        Throwable last = null;
        while (System.nanoTime() < deadline) {
            try {
                if (condition.call()) {
                    return;
                }
                last = null;
            } catch (Exception | AssertionError e) {
                last = e;
            }
            LockSupport.parkNanos(pauseNanos(began));
        }
        throw new AssertionError("waited " + patience + " until " + what, last);
    }

    /** Returns the pause between checks. It grows, because frequent ones take the processors from a server that is starting. */
    static long pauseNanos(long beganNanos) {
        return Math.min(PAUSE_NANOS_MIN + (System.nanoTime() - beganNanos) / 20, PAUSE_NANOS_MAX);
    }
}
