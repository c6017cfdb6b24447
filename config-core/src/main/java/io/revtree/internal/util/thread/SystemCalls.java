package io.revtree.internal.util.thread;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Calls for the clock, parking, random numbers and new threads. They go to the system, or to the simulation in a
 * {@link SimulationThread}. Thread-safe.
 */
public final class SystemCalls {

    private static final SecureRandom RANDOM = new SecureRandom();

    private SystemCalls() {}

    /** Returns the time as {@link System#nanoTime} does. */
    public static long nanoTime() {
        return Thread.currentThread() instanceof SimulationThread simulated ? simulated.now() : System.nanoTime();
    }

    /** Parks the current thread as {@link LockSupport#parkNanos(Object, long)} does. */
    public static void parkNanos(Object blocker, long nanos) {
        if (Thread.currentThread() instanceof SimulationThread simulated) {
            simulated.rest(nanos);
        } else {
            LockSupport.parkNanos(blocker, nanos);
        }
    }

    /** Unparks a thread as {@link LockSupport#unpark} does. */
    public static void unpark(Thread thread) {
        if (thread instanceof SimulationThread simulated) {
            simulated.wake();
        } else {
            LockSupport.unpark(thread);
        }
    }

    /** Returns whether the current thread belongs to a simulation, so that all it does must follow from the seed. */
    public static boolean isSimulated() {
        return Thread.currentThread() instanceof SimulationThread;
    }

    /** Returns a new daemon thread, not started yet. */
    public static Thread daemon(Runnable work, String name) {
        if (Thread.currentThread() instanceof SimulationThread simulated) {
            return simulated.newThread(work, name);
        }
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Waits until a thread has ended, or for this long. An interrupt ends the wait, and the interrupt flag stays set.
     */
    public static void await(Thread thread, long nanos) {
        if (Thread.currentThread() instanceof SimulationThread simulated) {
            simulated.await(thread, nanos);
            return;
        }
        try {
            thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns 64 random bits that nobody can guess. */
    public static long random() {
        return random(1).getLong();
    }

    /** Returns a buffer with this many words of 64 random bits that nobody can guess. */
    public static ByteBuffer random(int words) {
        byte[] bits = new byte[words * Long.BYTES];
        ByteBuffer buffer = ByteBuffer.wrap(bits);
        if (Thread.currentThread() instanceof SimulationThread simulated) {
            for (int i = 0; i < words; i++) {
                buffer.putLong(simulated.draw());
            }
            return buffer.flip();
        }
        RANDOM.nextBytes(bits); // one call, because each one takes a lock
        return buffer;
    }
}
