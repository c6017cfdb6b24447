package io.revtree.server.watch;

import io.revtree.server.transport.Refusal;
import io.revtree.service.live.LiveNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The reader of the store's newest state for live values. It reads in a thread of its own, so that its callers can act while the store
 * does not answer. Callers share a read that begins after their calls. Thread-safe.
 */
final class StateReader {
    private final LiveNodes nodes;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(work -> Watches.daemon(work, "revtree-live-state"));

    /** The read that has not begun yet. Guarded by this. */
    private @Nullable CompletableFuture<LiveNodes.State> next;

    StateReader(LiveNodes nodes) {
        this.nodes = nodes;
    }

    /**
     * Returns the newest state, or throws the fault of its read.
     *
     * @param onLate runs if the store has not answered within the patience; the wait goes on unless it throws
     */
    LiveNodes.State read(Duration patience, Runnable onLate) {
        try {
            CompletableFuture<LiveNodes.State> read = next();
            try {
                return read.get(patience.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                onLate.run();
                return read.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e.getCause());
        } catch (InterruptedException | RejectedExecutionException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new Refusal(Refusal.Reason.BUSY, "the server is stopping; try again", e);
        }
    }

    private synchronized CompletableFuture<LiveNodes.State> next() {
        if (next == null) {
            next = CompletableFuture.supplyAsync(this::begin, thread);
        }
        return next;
    }

    private LiveNodes.State begin() {
        synchronized (this) {
            next = null;
        }
        return nodes.refreshed();
    }

    void close() {
        thread.shutdown();
    }
}
