package io.revtree.internal.util.thread;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Bounded retries with exponential backoff, for writes that lose to others. Pauses are random, so that writers that
 * collided once do not collide again. Not thread-safe.
 */
public final class Retries {

    private static final long PAUSE_FIRST_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int DOUBLINGS_MAX = 8;

    private final int max;
    private int made;

    /**
     * Allows so many tries.
     *
     * @param max the number of tries, including the first
     */
    public Retries(int max) {
        this.max = max;
    }

    /**
     * Takes the next try, after a pause unless it is the first. An interrupt ends the pause, but not the tries.
     *
     * @return whether there was another try
     */
    public boolean next() {
        if (made == max) {
            return false;
        }
        pause(made++);
        return true;
    }

    /** Pauses as before the next try after so many; not at all before the first. */
    public static void pause(int made) {
        if (made > 0) {
            long longest = PAUSE_FIRST_NANOS << Math.min(made, DOUBLINGS_MAX);
            rest(Math.floorMod(SystemCalls.random(), longest));
        }
    }

    /**
     * Sleeps for the given time, or until the thread is interrupted. One park is not enough: the thread that completed
     * the last commit of this one may have woken it when it was awake already, and such a late wake-up ends the next
     * park at once.
     */
    public static void rest(long nanos) {
        rest(nanos, () -> false);
    }

    /** Sleeps as {@link #rest(long)} does, or until the thread is woken and finds a condition true. */
    public static void rest(long nanos, BooleanSupplier isOver) {
        long until = SystemCalls.nanoTime() + nanos;
        for (long left = nanos;
                left > 0 && !Thread.currentThread().isInterrupted() && !isOver.getAsBoolean();
                left = until - SystemCalls.nanoTime()) {
            SystemCalls.parkNanos(Retries.class, left);
        }
    }

    /** Returns the pause after a failed call of another system. Chance keeps calls that failed together from being retried together. */
    public static Duration backoff(Duration first, Duration max, int attempt) {
        double nanos = Math.min((double) max.toNanos(), Math.scalb((double) first.toNanos(), attempt - 1));
        return Duration.ofNanos((long) (nanos * (1 - Math.floorMod(SystemCalls.random(), 1_000) / 5_000.0)));
    }

    /** Returns the number of tries taken. */
    public int made() {
        return made;
    }
}
