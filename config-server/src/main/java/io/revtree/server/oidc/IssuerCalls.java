package io.revtree.server.oidc;

import io.revtree.server.transport.Refusal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bulkhead for calls to one issuer. They run in threads of their own, and only a few requests wait for them, for a short time. So
 * an issuer that hangs cannot take the server's threads. Idle threads end by themselves. Thread-safe.
 */
final class IssuerCalls {

    private static final Logger LOG = LoggerFactory.getLogger(IssuerCalls.class);

    /** The most calls in progress, and the most requests that wait. */
    private static final int CONCURRENT_MAX = 32;

    private final String issuer;
    private final Duration patience;
    private final Semaphore waiters = new Semaphore(CONCURRENT_MAX);
    private final Executor threads;

    /** @param patience how long after the beginning of a call a request may still wait for it */
    IssuerCalls(String issuer, Duration patience) {
        this.issuer = issuer;
        this.patience = patience;
        threads = new ThreadPoolExecutor(0, CONCURRENT_MAX, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), work -> {
            Thread thread = new Thread(work, "revtree-issuer-" + issuer);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Begins a call, which goes on if nobody waits for it. */
    <T> Call<T> start(Supplier<T> work) {
        try {
            return new Call<>(CompletableFuture.supplyAsync(() -> logged(work), threads));
        } catch (RejectedExecutionException e) {
            return new Call<>(CompletableFuture.failedFuture(e));
        }
    }

    private <T> T logged(Supplier<T> work) {
        try {
            return work.get();
        } catch (IssuerFault e) {
            LOG.warn("the issuer {} cannot be used: {}", issuer, e.getMessage());
            throw e;
        }
    }

    /** A call that is in progress or has ended. */
    final class Call<T> {

        private final long deadlineNanos = System.nanoTime() + patience.toNanos();
        private final CompletableFuture<T> result;

        private Call(CompletableFuture<T> result) {
            this.result = result;
        }

        boolean isDone() {
            return result.isDone();
        }

        /**
         * Returns the result.
         *
         * @throws Refusal the one that the call has thrown, or one with the reason BUSY if there is no result in time
         */
        T await() {
            boolean mayWait = !result.isDone() && waiters.tryAcquire();
            try {
                return result.get(mayWait ? deadlineNanos - System.nanoTime() : 0, TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                Throwable cause = e.getCause();
                if (cause instanceof Refusal refusal) {
                    throw refusal;
                }
                if (cause instanceof IssuerFault || cause instanceof RejectedExecutionException) {
                    throw away(e);
                }
                throw new IllegalStateException("a call to the issuer " + issuer + " has failed", e);
            } catch (TimeoutException e) {
                throw away(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw away(e);
            } finally {
                if (mayWait) {
                    waiters.release();
                }
            }
        }

        private Refusal away(Exception cause) {
            return new Refusal(
                    Refusal.Reason.BUSY,
                    "the issuer " + issuer + " is not available, so the login cannot be checked; try again."
                            + " The server's log has more",
                    cause);
        }
    }
}
