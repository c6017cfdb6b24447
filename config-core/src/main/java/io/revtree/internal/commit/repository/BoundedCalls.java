package io.revtree.internal.commit.repository;

import io.revtree.internal.util.thread.SystemCalls;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the store calls of a commit at its time limit or at an interrupt, whatever the store's client does. Thread-safe.
 *
 * <p>A client that is blocked in a socket notices neither, so another thread makes the call, and the committing one waits for it.
 *
 * <p>A large commit may outlast its limit while the store answers. So a call gets a whole time limit, and only what is left of it once a call
 * has failed.
 */
public final class BoundedCalls {

    /** The time that a store gets to answer after an interrupt or the limit, and its client to say whether it has sent a write. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final ScopedValue<Long> DEADLINE = ScopedValue.newInstance();

    /** Platform threads, since busy virtual ones could keep a call from its processor. */
    private static final class Callers {
        static final ExecutorService POOL = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("revtree-store-call-", 1).factory());
    }

    private final boolean isRemote;
    private final long timeoutNanos;
    private volatile boolean isFailing;

    /** @param isRemote false for a store within this process, which has no outages */
    BoundedCalls(boolean isRemote, Duration commitTimeout) {
        this.isRemote = isRemote;
        this.timeoutNanos = commitTimeout.toNanos();
    }

    /** Runs work whose calls of the store must end by a time of {@link SystemCalls#nanoTime}, or by that of the work around it. */
    <R extends @Nullable Object> R until(long deadlineNanos, Supplier<R> work) {
        return !isRemote || (DEADLINE.isBound() && DEADLINE.get() - deadlineNanos <= 0)
                ? work.get()
                : ScopedValue.where(DEADLINE, deadlineNanos).call(work::get);
    }

    /** Returns how long this thread may wait for a call that another thread makes. */
    public static long nanosLeft() {
        return DEADLINE.isBound() ? Math.max(DEADLINE.get() - SystemCalls.nanoTime(), GRACE_NANOS) : Long.MAX_VALUE;
    }

    /** Returns the exception for a read that was given up. */
    public static StoreUnavailableException unavailable() {
        return new StoreUnavailableException("the store did not answer before the commitTimeout or an interrupt");
    }

    /** Makes a call of the store. */
    <R extends @Nullable Object> R call(boolean movesRef, Supplier<R> call) {
        if (!isRemote) {
            return call.get();
        }
        try {
            R result = DEADLINE.isBound() && !SystemCalls.isSimulated() ? inOtherThread(movesRef, call) : call.get();
            isFailing = false;
            return result;
        } catch (StoreUnavailableException | UnknownOutcomeException e) {
            isFailing = true;
            throw e;
        }
    }

    @SuppressWarnings("Interruption") // the client then ends its wait, and tells whether it has sent anything
    private <R extends @Nullable Object> R inOtherThread(boolean movesRef, Supplier<R> call) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        Future<?> calling = Callers.POOL.submit(() -> {
            var _ = answer.completeAsync(call, Runnable::run);
        });
        if (!await(answer, isFailing ? nanosLeft() : timeoutNanos)) {
            calling.cancel(true);
            if (!await(answer, GRACE_NANOS)) {
                throw movesRef
                        ? new UnknownOutcomeException(
                                "the store did not answer before the commitTimeout or an interrupt", null)
                        : unavailable();
            }
        }
        if (answer.state() == Future.State.SUCCESS) {
            return answer.resultNow();
        }
        switch (answer.exceptionNow()) {
            case RuntimeException fault -> throw fault;
            case Error error -> throw error;
            case Throwable checked -> throw new UndeclaredThrowableException(checked);
        }
    }

    /** Returns whether an answer has come in time. An interrupt shortens the wait, and its flag stays set. */
    private static boolean await(Future<?> answer, long nanos) {
        try {
            answer.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            boolean _ = await(answer, Math.min(nanos, GRACE_NANOS));
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // the state of the answer tells
        }
        return answer.isDone();
    }
}
