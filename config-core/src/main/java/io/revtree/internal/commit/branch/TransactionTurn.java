package io.revtree.internal.commit.branch;

import io.revtree.internal.util.thread.SystemCalls;

/**
 * The time in which other writers of a branch wait for the function of one transaction, so that a function that keeps losing can finish.
 * For one thread.
 *
 * <p>In this process, the turn is the right to build the next draft, taken when all earlier drafts have landed. The function therefore
 * reads committed data only. Other processes wait for the turn of this one in the {@link FairScheduler}. Like that, this turn only delays
 * commits: the merge still decides whether the transaction lands.
 *
 * <p>The turn ends when its thread commits, when it is closed, or when its limit has passed and another commit waits.
 */
public final class TransactionTurn implements AutoCloseable {

    /** The process may have to leave the queue and join it again before its own turn is long enough. */
    private static final int REQUESTS_MAX = 4;

    private final GroupCommit groupCommit;
    private final PendingCommit place;
    private final long endNanos;

    private TransactionTurn(GroupCommit groupCommit, PendingCommit place, long limitNanos) {
        this.groupCommit = groupCommit;
        this.place = place;
        this.endNanos = SystemCalls.nanoTime() + limitNanos;
    }

    /** Waits for a turn, as {@link Branch#awaitTurn} describes. */
    static TransactionTurn await(
            GroupCommit groupCommit,
            FairScheduler scheduler,
            PendingCommit place,
            long functionNanos,
            long limitNanos) {
        awaitDraftRight(groupCommit, place);
        for (int requests = 0; requests < REQUESTS_MAX && !scheduler.requestTurn(functionNanos); requests++) {
            groupCommit.requeueTurn(place);
            awaitDraftRight(groupCommit, place);
        }
        TransactionTurn turn = new TransactionTurn(groupCommit, place, limitNanos);
        groupCommit.setUserCodeDeadline(place, turn.endNanos);
        scheduler.claimFor(functionNanos);
        return turn;
    }

    private static void awaitDraftRight(GroupCommit groupCommit, PendingCommit place) {
        if (groupCommit.next(place) == GroupCommit.Step.RETURN) {
            if (place.interrupted) {
                Thread.currentThread().interrupt();
            }
            Draft _ = place.outcome(); // throws the withdrawal
        }
    }

    /** Returns whether the limit of this turn has passed. */
    public boolean isOver() {
        return SystemCalls.nanoTime() - endNanos >= 0;
    }

    @Override
    public void close() {
        groupCommit.endTurn(place);
    }
}
