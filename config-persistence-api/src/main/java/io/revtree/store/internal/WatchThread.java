package io.revtree.store.internal;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The daemon thread in which a store watches its refs. It starts at most once, and never after it was stopped. Thread-safe. */
public final class WatchThread {

    private static final long CANCEL_INTERVAL_MILLIS = 10;

    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable Thread thread;

    /** Starts the thread at the first call. */
    public synchronized void start(String name, Runnable watch) {
        if (thread == null && !isStopped()) {
            Thread started = new Thread(watch, name);
            started.setDaemon(true);
            thread = started;
            started.start();
        }
    }

    /** Ends the current pause and all later ones. A running request continues. */
    public synchronized void stop() {
        stopped.countDown();
    }

    /** Returns whether the watch must end. */
    public boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Lets the thread wait. Returns false if the watch must end, also because of an interrupt. */
    public boolean pause(Duration time) {
        try {
            return !stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Interrupts the thread if it runs. */
    public void interrupt() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /**
     * Stops the thread, and waits for its end unless it is the calling one. An interrupt of the caller is kept, and does not end the wait.
     *
     * @param cancel cancels a running request; called repeatedly, since another request may have started
     */
    public void close(Duration waitMax, Runnable cancel) {
        stop();
        Thread running = thread;
        if (running == null || running == Thread.currentThread()) {
            return;
        }
        boolean interrupted = false;
        long end = System.nanoTime() + waitMax.toNanos();
        while (running.isAlive() && System.nanoTime() - end < 0) {
            cancel.run();
            try {
                running.join(CANCEL_INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
