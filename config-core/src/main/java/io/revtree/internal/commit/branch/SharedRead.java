package io.revtree.internal.commit.branch;

import io.revtree.internal.commit.repository.BoundedCalls;
import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.StoreUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A read of the store that concurrent callers share, as group commit shares a write. A caller is only served by a read that
 * begins after its call, so it sees everything that was acknowledged before. Thread-safe.
 *
 * <p>A caller that finds no read running reads at once. Callers that arrive during a read form the next round, and one
 * of them reads for all when that read has ended, or has taken too long.
 */
public final class SharedRead {

    /** Longest wait for the read before one's own. It bounds the cost of sharing if the store is far away, or a call hangs. */
    public static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Shorter reads are not shared: falling asleep and waking up would take longer. */
    private static final long SHORT_NANOS = 50_000;

    /** A thread that waits for its own round is woken, so it only has to sleep for some long time. */
    private static final long SLEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Runnable read;
    private final long patienceNanos;
    private final Object lock = new Object();

    /** The round whose read began last, until that has ended. Guarded by the lock. */
    private @Nullable Round running;

    /** The round that callers join. Its read has not begun. Guarded by the lock. */
    private Round next = new Round();

    /** True if the last read was too short for sharing. */
    private volatile boolean isShort;

    /** The callers that share one read. */
    private static final class Round {

        /** In the order of arrival. Guarded by the lock, and constant once the read has begun. */
        final List<Thread> callers = new ArrayList<>();

        volatile boolean hasEnded;

        // The outcome, which is set before the round ends.
        boolean hasSucceeded;

        @Nullable
        StoreUnavailableException outage;
    }

    /**
     * Prepares to share a read.
     *
     * @param read reads the store, and leaves the result where all callers find it
     * @param patienceNanos how long a round waits for the read before it
     */
    public SharedRead(Runnable read, long patienceNanos) {
        this.read = read;
        this.patienceNanos = patienceNanos;
    }

    /**
     * Returns when a read that began after this call has succeeded, in this thread or another one.
     *
     * @param limitNanos the longest wait for the read of another thread
     */
    public void run(long limitNanos) {
        if (isShort || !share(limitNanos)) {
            readAndTime();
        }
    }

    /** Takes part in the next round; returns false if this thread still has to read for itself. */
    private boolean share(long limitNanos) {
        Thread caller = Thread.currentThread();
        long began = SystemCalls.nanoTime();
        long deadline = began + patienceNanos;
        Round round = null;
        // Wait until the read of this round may begin, or another caller has begun it.
        while (round == null || !round.hasEnded) {
            long waitNanos;
            synchronized (lock) {
                if (round == null) {
                    round = next;
                    round.callers.add(caller);
                }
                if (round != next) {
                    break;
                }
                waitNanos = running == null || caller.isInterrupted() ? 0 : deadline - SystemCalls.nanoTime();
                if (waitNanos <= 0) {
                    running = round;
                    next = new Round();
                }
            }
            if (waitNanos <= 0) {
                lead(round);
                return true;
            }
            SystemCalls.parkNanos(this, waitNanos);
        }
        // Wait for the leader. An interrupted thread reads for itself, so that the store decides what an interrupt
        // means.
        while (!round.hasEnded) {
            if (caller.isInterrupted()) {
                return false;
            }
            long left = limitNanos - (SystemCalls.nanoTime() - began);
            if (left <= 0) {
                throw BoundedCalls.unavailable();
            }
            SystemCalls.parkNanos(this, Math.min(left, SLEEP_NANOS));
        }
        // An outage is shared, or each caller would wait for a second timeout. Other faults are quickly found again.
        StoreUnavailableException outage = round.outage;
        if (outage != null) {
            throw new StoreUnavailableException(String.valueOf(outage.getMessage()), outage);
        }
        return round.hasSucceeded;
    }

    /** Reads for all callers of a round. */
    private void lead(Round round) {
        Thread leader = Thread.currentThread();
        try {
            readAndTime();
            round.hasSucceeded = true;
        } catch (StoreUnavailableException e) {
            round.outage = leader.isInterrupted() ? null : e; // an interrupt concerns the leader alone
            throw e;
        } finally {
            round.hasEnded = true;
            Thread nextLeader = null;
            synchronized (lock) {
                if (running == round) {
                    running = null;
                    nextLeader = next.callers.isEmpty() ? null : next.callers.get(0);
                }
            }
            for (Thread caller : round.callers) {
                if (caller != leader) {
                    SystemCalls.unpark(caller);
                }
            }
            if (nextLeader != null) {
                SystemCalls.unpark(nextLeader);
            }
        }
    }

    private void readAndTime() {
        long began = SystemCalls.nanoTime();
        try {
            read.run();
        } finally {
            boolean wasShort = SystemCalls.nanoTime() - began < SHORT_NANOS;
            if (wasShort != isShort) { // a write would take the cache line from all other readers
                isShort = wasShort;
            }
        }
    }
}
