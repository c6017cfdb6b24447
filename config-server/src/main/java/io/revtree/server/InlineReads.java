package io.revtree.server;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.util.thread.TryExecutor;

/**
 * Handler that lets a selector's thread answer a quick read itself, and then go on selecting. Jetty would first wake another thread to
 * take the selector over, which takes about as long as the read. Thread-safe.
 *
 * <p>The hand-over is only postponed, so nothing has to prove that a read cannot wait. It happens at once for a request that is not a
 * read, and after {@link #DELAY_MICROS_MAX} for a read that waits after all, whatever it waits for. From then on, Jetty hands over as
 * usual until a read has been quick again. A hand-over that comes too late finds the selector taken, and does nothing.
 */
final class InlineReads extends Handler.Wrapper {

    private static final long DELAY_MICROS_MAX = 1_000;

    /** Jetty's own limit is one selector for 16 threads of the pool. */
    private static final int THREADS_PER_SELECTOR = 16;

    /** The selector that a thread has last left without handing it over. */
    private static final ThreadLocal<Runnable> UNATTENDED = new ThreadLocal<>();

    private final QueuedThreadPool threads;

    /** Not the connector's scheduler, whose tasks can wait for the log. */
    private final Scheduler timer = new ScheduledExecutorScheduler("revtree-selectors", true);

    /** The selectors for which the timer runs. */
    private final Set<Runnable> timed = ConcurrentHashMap.newKeySet();

    private volatile boolean wasQuickRead;

    InlineReads(QueuedThreadPool threads) {
        this.threads = threads;
        addBean(timer);
    }

    /** Returns a connector whose selectors answer quick reads. It has one for each processor, since they do that work. */
    ServerConnector newConnector(Server jetty) {
        int selectors =
                Math.min(Runtime.getRuntime().availableProcessors(), threads.getMaxThreads() / THREADS_PER_SELECTOR);
        TryExecutor postponing = new SelectorThreads();
        return new ServerConnector(jetty, -1, selectors) {
            @Override
            protected SelectorManager newSelectorManager(Executor pool, Scheduler scheduler, int count) {
                return super.newSelectorManager(postponing, scheduler, count);
            }
        };
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (!HttpMethod.GET.is(request.getMethod())) {
            note(false);
            handOver();
            return super.handle(request, response, callback);
        }
        long began = System.nanoTime();
        try {
            return super.handle(request, response, callback);
        } finally {
            note(System.nanoTime() - began < TimeUnit.MICROSECONDS.toNanos(DELAY_MICROS_MAX));
        }
    }

    private void note(boolean isQuickRead) {
        if (wasQuickRead != isQuickRead) { // a write would take the cache line from the other selectors
            wasQuickRead = isQuickRead;
        }
    }

    private void handOver() {
        Runnable selector = UNATTENDED.get();
        if (selector != null) {
            UNATTENDED.remove();
            threads.execute(selector);
        }
    }

    /** The pool as the selectors see it. Before its thread runs a request, a selector offers itself to {@code tryExecute}. */
    private final class SelectorThreads implements TryExecutor {

        @Override
        public void execute(Runnable task) {
            threads.execute(task);
        }

        @Override
        public boolean tryExecute(Runnable selector) {
            if (!wasQuickRead || threads.isLowOnThreads()) {
                return threads.tryExecute(selector);
            }
            UNATTENDED.set(selector);
            if (timed.add(selector)) {
                Runnable handOver = () -> {
                    timed.remove(selector);
                    threads.execute(selector);
                };
                timer.schedule(handOver, DELAY_MICROS_MAX, TimeUnit.MICROSECONDS);
            }
            return true;
        }
    }
}
