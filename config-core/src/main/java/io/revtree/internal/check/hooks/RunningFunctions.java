package io.revtree.internal.check.hooks;

import io.revtree.PreparedCommit;
import io.revtree.RejectedChangeException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The functions of transactions that are running on one branch. Within such a function, the branch is that transaction for the same thread, so
 * that methods which use the root can be composed. Thread-safe.
 */
public final class RunningFunctions {

    /** @param outer the function around this one, which is that of another branch, or of a transaction that has ended */
    private record Frame(
            RunningFunctions branch,
            PreparedCommit transaction,
            Worktree worktree,
            @Nullable Frame outer) {}

    private static final ScopedValue<@Nullable Frame> INNERMOST = ScopedValue.newInstance();

    /** The number of functions in all threads. Without one, a read of the branch needs no look at its thread. */
    private final AtomicInteger count = new AtomicInteger();

    RunningFunctions() {}

    /** Runs the function of a transaction. */
    public <R extends @Nullable Object> R run(PreparedCommit transaction, Worktree worktree, Supplier<R> function) {
        count.incrementAndGet();
        try {
            return ScopedValue.where(INNERMOST, new Frame(this, transaction, worktree, innermost()))
                    .call(function::get);
        } finally {
            count.decrementAndGet();
        }
    }

    /** Runs code that joins no transaction, although a function may have led to it. */
    static void runOutside(Runnable code) {
        ScopedValue.where(INNERMOST, null).run(code);
    }

    /** Returns the transaction whose function this thread runs; null if there is none, or the function has ended it. */
    public @Nullable PreparedCommit transaction() {
        for (Frame frame = count.get() == 0 ? null : innermost(); frame != null; frame = frame.outer) {
            if (frame.branch == this && !frame.worktree.hasEnded()) {
                return frame.transaction;
            }
        }
        return null;
    }

    private static @Nullable Frame innermost() {
        return INNERMOST.isBound() ? INNERMOST.get() : null;
    }

    /**
     * Refuses what cannot join a transaction. It would stay if the transaction failed, and be repeated with each run of the function.
     *
     * @param what the refused step, such as {@code a separate commit}
     * @throws RejectedChangeException if this thread runs a function
     */
    public void refuse(String what) {
        if (transaction() != null) {
            throw new RejectedChangeException(
                    "/",
                    "the function of a transaction is running on this branch, and " + what
                            + " cannot be part of it; do that before or after the transaction. Plain edits and transact join it");
        }
    }
}
