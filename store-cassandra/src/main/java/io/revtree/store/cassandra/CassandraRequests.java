package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes statements and waits for their answers.
 *
 * <p>The number of parallel requests and the time to wait for each are bounded, even while the session is being closed.
 * An interrupt takes effect only after the answer has arrived. Exceptions of the driver are thrown as they are.
 * Thread-safe.
 */
final class CassandraRequests {

    /** Extra time for the driver to report its own timeout first. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofSeconds(2);

    private final CqlSession session;
    private final Duration timeout;
    private final Duration waitMax;
    private final Semaphore permits;

    /**
     * @param timeout the longest time that the driver waits for an answer
     * @param concurrency the most requests of {@link #executeAll} that are sent in parallel
     */
    CassandraRequests(CqlSession session, Duration timeout, int concurrency) {
        this.session = session;
        this.timeout = timeout;
        this.waitMax = timeout.plus(TIMEOUT_MARGIN);
        this.permits = new Semaphore(concurrency);
    }

    /** Returns the longest time that the driver waits for an answer. */
    Duration timeout() {
        return timeout;
    }

    /** Returns the longest time that any call here waits for an answer or a permit. */
    Duration waitMax() {
        return waitMax;
    }

    AsyncResultSet execute(Statement<?> statement) {
        return await(session.executeAsync(statement).toCompletableFuture());
    }

    /**
     * Executes one statement for each key, and returns the answers by key. If some fail, the remaining ones are not
     * sent, and the first exception is thrown after all that were sent have ended.
     */
    <K> Map<K, AsyncResultSet> executeAll(Collection<K> keys, Function<K, Statement<?>> statements) {
        Map<K, CompletableFuture<AsyncResultSet>> sent = new LinkedHashMap<>(2 * keys.size());
        RuntimeException fault = null;
        AtomicBoolean failed = new AtomicBoolean();
        for (K key : keys) {
            if (sent.containsKey(key)) {
                continue;
            }
            if (failed.get()) {
                break;
            }
            if (!acquire(permits, waitMax)) {
                fault = new CassandraFaults.Unsent("no other request finished within " + waitMax);
                break;
            }
            sent.put(key, send(statements.apply(key), failed));
        }
        Map<K, AsyncResultSet> answers = new LinkedHashMap<>(2 * keys.size());
        for (Map.Entry<K, CompletableFuture<AsyncResultSet>> request : sent.entrySet()) {
            try {
                answers.put(request.getKey(), await(request.getValue()));
            } catch (RuntimeException e) {
                fault = fault == null || fault instanceof CassandraFaults.Unsent ? e : fault;
            }
        }
        if (fault != null) {
            throw fault;
        }
        return answers;
    }

    private CompletableFuture<AsyncResultSet> send(Statement<?> statement, AtomicBoolean failed) {
        try {
            CompletionStage<AsyncResultSet> sent = session.executeAsync(statement);
            return sent.whenComplete((answer, fault) -> {
                        if (fault != null) {
                            failed.set(true);
                        }
                        permits.release();
                    })
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            failed.set(true);
            permits.release();
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Waits for the answer and returns it. */
    <T> T await(CompletableFuture<T> answer) {
        boolean interrupted = false;
        long deadline = System.nanoTime() + waitMax.toNanos();
        try {
            while (true) {
                try {
                    return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (TimeoutException e) {
                    throw new DriverTimeoutException("no answer came within " + waitMax);
                } catch (ExecutionException e) {
                    throw fault(e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static RuntimeException fault(@Nullable Throwable cause) {
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException fault ? fault : new IllegalStateException(cause);
    }

    /** Acquires a permit. Returns false if none was free within that time. An interrupt takes effect afterwards. */
    static boolean acquire(Semaphore permits, Duration atMost) {
        boolean interrupted = false;
        long deadline = System.nanoTime() + atMost.toNanos();
        try {
            while (true) {
                try {
                    return permits.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
