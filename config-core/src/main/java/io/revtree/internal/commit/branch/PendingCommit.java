package io.revtree.internal.commit.branch;

import io.revtree.CommitWithdrawnException;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.util.thread.SystemCalls;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One commit on its way to a branch, with the thread that waits for it. Guarded by the lock of its {@link GroupCommit}.
 */
final class PendingCommit {

    static final Comparator<PendingCommit> BY_ARRIVAL = Comparator.comparingLong(pending -> pending.ticket);

    /** Life cycle of a pending commit. A commit that loses the head to another writer is WAITING again. */
    enum State {
        /** Waits for the right to build its draft. */
        WAITING,
        /** Its thread builds the draft. */
        DRAFTING,
        /** Its draft waits for the next batch. */
        READY,
        /** Its batch is being published. */
        PUBLISHING,
        /** It has an outcome, and its thread can return. */
        DONE
    }

    final CommitInfo info;
    final CommitAttempt attempt;
    final Thread thread = Thread.currentThread();

    /** Place in the order of arrival. It changes only for a turn, while that is outside the {@link DraftQueue}. */
    long ticket;

    /** True if this is the place of a {@link TransactionTurn}, which takes the right to build a draft and builds none. */
    boolean isTurn;

    final long arrivedNanos;
    final long deadlineNanos;

    State state = State.WAITING;

    /** The head that the draft is based on; set while the draft is built. */
    @Nullable
    BranchHead base;

    /** The finished draft; set from READY on. */
    @Nullable
    Draft draft;

    /** True if the commit is in the {@link DraftQueue}. */
    boolean queued;

    /** True if the thread sleeps, or is about to. */
    boolean asleep;

    /** True if the thread was woken since it fell asleep. */
    boolean woken;

    /** True if an earlier draft was dropped, because the head moved. */
    boolean redraft;

    /** True if the commit is published in a batch of its own, because it is announced, or a batch with several failed. */
    boolean alone;

    /** True if the thread was interrupted while it waited. */
    boolean interrupted;

    /** Number of times that its batch lost the head to other writers. */
    int losses;

    /** True if a read has shown a newer head while the draft was built. */
    volatile boolean isOvertaken;

    /** The number of drafts to which that has happened. Used by the commit's thread alone. */
    int overtakings;

    /** Deadline of the user code that the thread runs while drafting; 0 when it runs none. */
    long userCodeDeadlineNanos;

    /** The outcome, when DONE: the draft that landed, or an exception. */
    private @Nullable Draft result;

    private @Nullable Throwable fault;

    PendingCommit(CommitInfo info, CommitAttempt attempt, long ticket, long arrivedNanos, long deadlineNanos) {
        this.info = info;
        this.attempt = attempt;
        this.alone = attempt.announcer() != null;
        this.ticket = ticket;
        this.arrivedNanos = arrivedNanos;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * Returns the finished draft.
     *
     * @throws IllegalStateException if there is none yet
     */
    Draft draft() {
        Draft finished = draft;
        if (finished == null) {
            throw new IllegalStateException("a commit in state " + state + " has no draft");
        }
        return finished;
    }

    void wake() {
        SystemCalls.unpark(thread);
    }

    /** Ends with a draft that has landed, or that changes nothing on a confirmed head. */
    void complete(Draft landed) {
        result = landed;
        state = State.DONE;
    }

    /** Ends with an exception, which {@link #outcome} throws. */
    void fail(Throwable because) {
        fault = because;
        state = State.DONE;
    }

    /** Returns the exception for a withdrawal, given what happened to the thread. */
    CommitWithdrawnException withdrawn(String branch, String reason) {
        return new CommitWithdrawnException("transaction " + info.transaction() + " on branch '" + branch
                + "' was withdrawn because its thread " + reason + "; nothing was committed");
    }

    /** Returns the exception that the commit ended with, or null. */
    @Nullable
    Throwable fault() {
        return fault;
    }

    /** Returns the draft, or throws the exception, that the commit ended with. */
    Draft outcome() {
        if (fault instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (fault instanceof Error error) {
            throw error;
        }
        if (fault != null) {
            throw new UndeclaredThrowableException(fault);
        }
        if (result == null) {
            throw new IllegalStateException("the commit has no outcome yet");
        }
        return result;
    }
}
