package io.revtree.reconciler;

import io.revtree.internal.util.thread.SystemCalls;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one instance's calls. Starting a thread costs more than recording a call, so they are used again. An executor of the
 * JDK would not run in the simulation. Thread-safe.
 */
final class Workers {

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String name;
    private final Deque<Worker> idle = new ConcurrentLinkedDeque<>();

    Workers(String name) {
        this.name = name;
    }

    /**
     * Runs a task at once, and returns its thread.
     *
     * @param task returns whether its thread may be used again; not if an interrupt may still reach it
     */
    Thread execute(BooleanSupplier task) {
        Worker known = idle.pollFirst();
        Worker worker = known == null ? new Worker() : known;
        worker.next = task;
        if (known == null) {
            worker.thread.start();
        } else {
            SystemCalls.unpark(worker.thread);
        }
        return worker.thread;
    }

    private final class Worker {

        private final Thread thread = SystemCalls.daemon(this::run, name);

        private volatile @Nullable BooleanSupplier next;

        private void run() {
            for (BooleanSupplier task = next; task != null; task = awaitTask()) {
                next = null;
                if (!task.getAsBoolean() || Thread.interrupted()) {
                    return;
                }
            }
        }

        /** Returns null if no task has come for a while. */
        private @Nullable BooleanSupplier awaitTask() {
            idle.addFirst(this);
            long began = SystemCalls.nanoTime();
            while (next == null) {
                if (SystemCalls.nanoTime() - began >= IDLE_NANOS && idle.remove(this)) {
                    return null;
                }
                SystemCalls.parkNanos(this, IDLE_NANOS);
            }
            return next;
        }
    }
}
