package io.revtree.reconciler.internal.engine;

import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.ledger.LedgerSnapshot;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;

/**
 * The part of an instance that chooses and makes calls: with a driver in this process, or through agents. Its {@link Engine} calls it in one
 * thread, unless a method says otherwise. In each round, the engine takes the {@link #next} batch, commits it in one transaction, and lets the
 * dispatcher {@link #follow} the result.
 */
public interface Dispatcher {

    /**
     * The outcomes that one transaction is to record, and the calls that it is to begin. Each step returns the next one. The transaction may
     * run several times, so nothing may happen outside of it before the last step.
     */
    interface Batch {

        boolean isEmpty();

        CallStep recordOutcomes(LedgerEdit edit);

        /** Notes that the transaction has failed, so that no last step will run. */
        void failed(Throwable fault);
    }

    /** The second step of a batch, which follows the brakes and the roll-outs. */
    @FunctionalInterface
    interface CallStep {

        /**
         * Records that calls begin, and returns the last step, which starts them after the commit.
         *
         * @param holdsLease whether this instance holds the lease, also by the records
         */
        Runnable beginCalls(boolean holdsLease);
    }

    /** Returns the limits that hold in a transaction. */
    CallLimits limits(LedgerEdit edit);

    /** Returns whether only the holder of the lease begins calls. */
    boolean needsLease();

    /** Returns the next batch under the lease of a number, which is 0 if this instance does not hold it. */
    Batch next(long tenure);

    /** Takes over a newer state of the records. After a failure, the next call starts anew. */
    void follow(LedgerSnapshot snapshot, long tenure);

    /** Returns the time until there is a batch, unless something wakes the engine; {@link Long#MAX_VALUE} for never. */
    long nanosToNext();

    /** Returns whether further outcomes are likely soon, which could share the next transaction. */
    boolean expectsOutcomes();

    /** Returns whether a stop would lose no outcome. */
    boolean isIdle();

    /** Notes that the lease was won or lost. Any thread calls this. */
    default void leaseChanged() {}

    /** Interrupts the calls that run in this process. Any thread calls this. */
    default void interruptCalls() {}

    /** Ends everything, after the last round. */
    void close();
}
