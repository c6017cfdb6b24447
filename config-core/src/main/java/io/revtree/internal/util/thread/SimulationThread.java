package io.revtree.internal.util.thread;

/**
 * Thread that a simulation controls. The simulation provides its clock, its random numbers and the threads that it
 * starts, and decides when it runs, so that everything that happens follows from a seed.
 */
public abstract class SimulationThread extends Thread {

    /** Creates a daemon thread. */
    @SuppressWarnings("this-escape") // setDaemon is final, and calls nothing of a subclass
    protected SimulationThread(Runnable work, String name) {
        super(work, name);
        setDaemon(true);
    }

    /** Returns the simulated {@link System#nanoTime}. Called in this thread. */
    protected abstract long now();

    /**
     * Parks this thread as {@link java.util.concurrent.locks.LockSupport#parkNanos(long)} does. Called in this
     * thread.
     */
    protected abstract void rest(long nanos);

    /**
     * Unparks this thread as {@link java.util.concurrent.locks.LockSupport#unpark} does. Called in any thread of the
     * same simulation.
     */
    protected abstract void wake();

    /** Waits until another thread has ended, or for this long. Called in this thread. */
    protected abstract void await(Thread other, long nanos);

    /** Returns a random number, evenly distributed over all longs. Called in this thread. */
    protected abstract long draw();

    /** Returns a new thread of the same simulation, not started yet. */
    protected abstract Thread newThread(Runnable work, String name);
}
