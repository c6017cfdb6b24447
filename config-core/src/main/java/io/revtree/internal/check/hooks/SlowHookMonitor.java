package io.revtree.internal.check.hooks;

import io.revtree.internal.util.thread.SystemCalls;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Watchdog for slow after hooks. It reports a hook as soon as it exceeds the time limit, even if the hook
 * never ends and nobody waits for it. Thread-safe.
 *
 * <p>Its thread runs only while hooks are called, and for a while after that, so that not every commit starts a
 * thread.
 */
final class SlowHookMonitor {

    /** Longest time that the thread sleeps; without hooks, it ends after it. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long limitNanos;
    private final Set<AfterHookRun> running = new HashSet<>();
    private boolean hasThread;

    SlowHookMonitor(long limitNanos) {
        this.limitNanos = limitNanos;
    }

    /** Starts to watch the hooks of a commit; {@link #end} must follow. */
    synchronized void begin(AfterHookRun run) {
        running.add(run);
        if (!hasThread) {
            SystemCalls.daemon(this::watch, "revtree-hooks").start();
            hasThread = true;
        }
    }

    synchronized void end(AfterHookRun run) {
        running.remove(run);
    }

    private void watch() {
        long rest = limitNanos;
        while (rest > 0) {
            SystemCalls.parkNanos(this, Math.min(rest, IDLE_NANOS));
            rest = reportSlow();
        }
    }

    /**
     * Reports the hooks that are over their limit. Returns the nanoseconds until another one can be; 0 if no hooks
     * are running, and the thread must end.
     */
    private long reportSlow() {
        Set<AfterHookRun> now;
        synchronized (this) {
            hasThread = !running.isEmpty();
            now = Set.copyOf(running);
        }
        long rest = now.isEmpty() ? 0 : limitNanos; // no hook that starts from now on is over its limit earlier
        for (AfterHookRun run : now) {
            rest = Math.min(rest, run.reportIfOverdue());
        }
        return rest;
    }
}
