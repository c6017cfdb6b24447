package io.revtree.internal.commit.branch;

import io.revtree.internal.util.thread.SystemCalls;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Queue for the right to build the next draft, roughly in the order of arrival. Guarded by the lock of its
 * {@link GroupCommit}, except for the methods that say otherwise.
 *
 * <p>Waking a thread takes longer than building a draft. So a thread that is awake may overtake one that sleeps, unless
 * the sleeping one has waited for {@value #WAIT_MILLIS_MAX} milliseconds.
 *
 * <p>A {@link TransactionTurn} waits here too. It overtakes nobody, and when it ends, the other turns go behind all waiting commits. So a
 * commit waits for at most one function.
 */
final class DraftQueue {

    private static final long WAIT_MILLIS_MAX = 4;
    private static final long WAIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX);

    private final PriorityQueue<PendingCommit> waiting = new PriorityQueue<>(PendingCommit.BY_ARRIVAL);

    private final AtomicLong tickets = new AtomicLong();

    /** The commit whose draft is being built; null when none is. */
    private volatile @Nullable PendingCommit drafting;

    /** Returns the next place in the order of arrival. Needs no lock. */
    long nextTicket() {
        return tickets.getAndIncrement();
    }

    /** Gives a commit the right to build its draft, if it is free and no other commit comes first. */
    boolean startDraft(PendingCommit pending) {
        if (drafting != null || !mayGoNext(pending)) {
            return false;
        }
        remove(pending);
        drafting = pending;
        return true;
    }

    /**
     * Returns whether no other commit comes first. One that arrived before all that wait must not queue up before them:
     * the first of them may be awake already, and nobody would wake this one.
     */
    private boolean mayGoNext(PendingCommit pending) {
        PendingCommit first = waiting.peek();
        return first == null
                || PendingCommit.BY_ARRIVAL.compare(pending, first) <= 0
                || (!pending.isTurn
                        && first.asleep
                        && !first.redraft
                        && SystemCalls.nanoTime() - first.arrivedNanos < WAIT_NANOS_MAX);
    }

    /** Notes that the thread of a commit does not sleep any more. */
    void awoke(PendingCommit pending) {
        pending.asleep = false;
        pending.woken = false;
    }

    /** Notes that the thread of a commit falls asleep now. */
    void fallsAsleep(PendingCommit pending) {
        pending.asleep = true;
    }

    /**
     * Returns the commit whose thread to wake, now that no draft is being built; null if a thread that is awake will go
     * next. The caller must wake the thread.
     */
    @Nullable
    PendingCommit nextToWake() {
        PendingCommit first = waiting.peek();
        if (first == null || !first.asleep || first.woken) {
            return null;
        }
        first.woken = true;
        return first;
    }

    /** Fails the commit whose draft is being built, or ends the turn, if its user code exceeds the time limit while others wait. */
    void failOverdue(String branch) {
        PendingCommit current = drafting;
        if (!waiting.isEmpty()
                && current != null
                && current.userCodeDeadlineNanos != 0
                && SystemCalls.nanoTime() - current.userCodeDeadlineNanos >= 0) {
            if (current.isTurn) {
                endTurn(current);
                return;
            }
            current.fail(new IllegalStateException("a commit on branch '" + branch
                    + "' was ended because its hooks exceeded their time limit while other commits waited"));
            drafting = null;
        }
    }

    /** Ends a turn unless it has ended before, and lets the waiting commits go before the next one. */
    void endTurn(PendingCommit turn) {
        if (endDraft(turn)) {
            List<PendingCommit> turns = waiting.stream()
                    .filter(pending -> pending.isTurn)
                    .sorted(PendingCommit.BY_ARRIVAL)
                    .toList();
            waiting.removeIf(pending -> pending.isTurn);
            turns.forEach(next -> next.ticket = nextTicket());
            waiting.addAll(turns);
            wakeFirst();
        }
    }

    /** Wakes the thread that has waited longest, if it waits for a turn. */
    void wakeTurn() {
        PendingCommit first = waiting.peek();
        if (first != null && first.isTurn) {
            first.wake();
        }
    }

    /** Adds a commit, unless it is in the queue already. */
    void add(PendingCommit pending) {
        if (!pending.queued) {
            pending.queued = true;
            waiting.add(pending);
        }
    }

    /** Removes a commit; returns whether it was in the queue. */
    boolean remove(PendingCommit pending) {
        boolean queued = pending.queued;
        if (queued) {
            waiting.remove(pending);
            pending.queued = false;
        }
        return queued;
    }

    /** Revokes the right to build a draft; returns false if the commit had lost it before. */
    boolean endDraft(PendingCommit pending) {
        if (drafting != pending) {
            return false;
        }
        drafting = null;
        return true;
    }

    /** Returns the number of commits that wait. */
    int size() {
        return waiting.size();
    }

    /** Returns whether no commit waits and no draft is being built. */
    boolean isEmpty() {
        return waiting.isEmpty() && drafting == null;
    }

    /** Wakes the thread that has waited longest. */
    void wakeFirst() {
        PendingCommit first = waiting.peek();
        if (first != null) {
            first.wake();
        }
    }

    /**
     * Limits the time that the thread of a commit may spend in user code while others wait.
     *
     * @param deadlineNanos on the clock of {@link SystemCalls#nanoTime}; 0 for no limit
     * @return the deadline before
     */
    long setUserCodeDeadline(PendingCommit pending, long deadlineNanos) {
        long before = pending.userCodeDeadlineNanos;
        pending.userCodeDeadlineNanos = deadlineNanos;
        wakeFirst(); // so that it sleeps no longer than until this deadline
        return before;
    }

    /** Returns whether a commit is the first in the queue and waits for one that runs user code. */
    boolean isNextAfterUserCode(PendingCommit pending) {
        return userCodeDeadlineNanos() != 0 && waiting.peek() == pending;
    }

    /** Returns the deadline of the user code that runs in the drafting thread; 0 when none does. */
    long userCodeDeadlineNanos() {
        PendingCommit current = drafting;
        return current == null ? 0 : current.userCodeDeadlineNanos;
    }

    /** Returns whether the draft of this commit is being built. Needs no lock. */
    boolean isDrafting(PendingCommit pending) {
        return drafting == pending;
    }

    /** Returns the commit whose draft the calling thread is building, or its turn; null if it has neither. Needs no lock. */
    @Nullable
    PendingCommit draftingInThisThread() {
        PendingCommit current = drafting;
        return current != null && current.thread == Thread.currentThread() ? current : null;
    }

    /** Returns the commit whose draft is being built; null if there is none. */
    @Nullable
    PendingCommit drafting() {
        return drafting;
    }
}
