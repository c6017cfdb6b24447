package io.revtree.store;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Repeats reads that a store could not answer, with growing pauses, for as long as one request may take. An election of
 * a leader, a restart or a lost connection then makes a read late instead of failing it.
 *
 * <p>An attempt that throws {@link StoreUnavailableException} must have changed nothing: a repeated compare-and-set could not
 * tell its own first try from another writer.
 */
public final class ReadRetries {

    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

    private ReadRetries() {}

    /**
     * One try of a read.
     *
     * @param <T> the type of the result
     */
    @FunctionalInterface
    public interface Attempt<T> {

        /**
         * Sends the read once, to a server that may be another one than in the attempt before.
         *
         * @param remaining the time that is left for all attempts together
         * @return the result
         * @throws StoreUnavailableException if another attempt may succeed
         */
        T read(Duration remaining);
    }

    /**
     * Makes attempts until one succeeds, one fails for good, or the time is over. An interrupted thread makes no further
     * attempt.
     *
     * @param <T> the type of the result
     * @param timeout the time for all attempts and pauses together
     * @param attempt sends the read once
     * @return the result of the attempt that succeeded
     * @throws StoreUnavailableException the failure of the last attempt, if the time is over
     */
    public static <T> T read(Duration timeout, Attempt<T> attempt) {
        return read(timeout, attempt, failure -> true);
    }

    /**
     * Does the same for the first request of a store that is being opened, but reports a refused connection or an
     * unknown host at once, because the address may be mistyped.
     *
     * @param <T> the type of the result
     * @param timeout the time for all attempts and pauses together
     * @param attempt sends the request once, to each server until one can be reached
     * @return the result of the attempt that succeeded
     * @throws StoreUnavailableException the failure of the last attempt, if no server can be reached or the time is over
     */
    public static <T> T open(Duration timeout, Attempt<T> attempt) {
        return read(timeout, attempt, failure -> !isUnreachable(failure));
    }

    private static boolean isUnreachable(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException || cause instanceof UnknownHostException) {
                return true;
            }
        }
        return false;
    }

    private static <T> T read(Duration timeout, Attempt<T> attempt, Predicate<StoreUnavailableException> mayPass) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        long pauseNanos = PAUSE_NANOS_MIN;
        Duration remaining = timeout;
        while (true) {
            try {
                return attempt.read(remaining);
            } catch (StoreUnavailableException e) {
                if (!mayPass.test(e)) {
                    throw e;
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(pauseNanos / 2, pauseNanos));
                long remainingNanos = deadlineNanos - System.nanoTime();
                // An attempt without enough time would replace the reason of this failure by a timeout.
                if (remainingNanos < pauseNanos || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                remaining = Duration.ofNanos(remainingNanos);
                pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
            }
        }
    }
}
