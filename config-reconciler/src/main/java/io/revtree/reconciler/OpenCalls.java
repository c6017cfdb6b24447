package io.revtree.reconciler;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * The calls of one instance whose end is not recorded yet, and the thread that interrupts them. That thread never waits for the store,
 * so time-outs hold while the store is away. Thread-safe.
 */
final class OpenCalls {

    /** Greatest number of threads, including those of calls that ignore their interrupt. */
    private static final int CALLS_MAX = 2_000;

    private static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(1);

    /** The numbers of calls that may begin: all together, and those that are not fresh. */
    record Slots(int free, int slow) {}

    private final CallLimits limits;
    private final Map<String, Call> calls = new ConcurrentSkipListMap<>();
    private final Workers workers;
    private final Thread watchdog;

    private volatile boolean isClosed;

    OpenCalls(String reconciler, CallLimits limits) {
        this.limits = limits;
        this.workers = new Workers("revtree-call-" + reconciler);
        this.watchdog = SystemCalls.daemon(this::watch, "revtree-timeouts-" + reconciler);
    }

    void start() {
        watchdog.start();
    }

    void begin(Call call) {
        call.start(workers);
        calls.put(call.path(), call);
    }

    void forget(Call call) {
        calls.remove(call.path());
    }

    boolean has(String path) {
        return calls.containsKey(path);
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    boolean haveAllEnded() {
        return calls.values().stream().noneMatch(Call::isRunning);
    }

    /** Returns the free slots. */
    Slots slots() {
        int all = 0;
        int running = 0;
        int slow = 0;
        for (Call call : calls.values()) {
            all++;
            if (call.takesSlot()) {
                running++;
                slow += call.isFresh() ? 0 : 1;
            }
        }
        return new Slots(
                Math.min(limits.concurrency() - running, CALLS_MAX - all), limits.concurrentRetriesMax() - slow);
    }

    /** Lets the watchdog look at new calls, or at a lease that has changed. */
    void watchAgain() {
        SystemCalls.unpark(watchdog);
    }

    void abandonAll() {
        calls.values().forEach(Call::abandon);
    }

    void close() {
        isClosed = true;
        watchAgain();
    }

    private void watch() {
        while (!isClosed) {
            long wait = IDLE_NANOS;
            for (Call call : calls.values()) {
                wait = Math.min(wait, call.enforceLimits());
            }
            SystemCalls.parkNanos(this, wait);
        }
    }
}
