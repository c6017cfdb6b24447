package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.ledger.LedgerProtos.Header;
import java.util.concurrent.TimeUnit;

/** The numbers of a ledger's leases and calls, and the counts of calls for the rate and for garbage collection. Only reads are thread-safe. */
public final class CallCounter {

    private static final long COLLECTION_MICROS = TimeUnit.HOURS.toMicros(1);

    /** The fewest calls after which garbage is collected before the hour is over. Each call leaves up to 7 KB. */
    private static final long COLLECTION_CALLS_MIN = 50_000;

    private long lease;
    private long lastCall;
    private long ratedCalls;
    private long lastCollection;
    private long callsSinceCollection;

    CallCounter(Header header) {
        lease = header.getLease();
        lastCall = header.getCall();
        ratedCalls = header.getRated();
        lastCollection = header.getCollected();
        callsSinceCollection = header.getUncollected();
    }

    /** Returns the highest number of a lease under which calls may have begun. */
    public long lease() {
        return lease;
    }

    /** Records a lease, and returns true, unless one with this number or a higher one is recorded. */
    public boolean raiseLease(long number) {
        boolean isHigher = number > lease;
        lease = Math.max(lease, number);
        return isHigher;
    }

    /** Returns the highest number of a call. It never falls, unless the store loses writes. */
    public long lastCall() {
        return lastCall;
    }

    /** Gives later calls higher numbers than a given one. */
    public void skipTo(long number) {
        lastCall = Math.max(lastCall, number);
    }

    /** Counts a call, and returns its number. */
    public long nextCall() {
        callsSinceCollection++;
        return ++lastCall;
    }

    /** Returns how many calls of agents have counted for the rate limit, which all servers share. */
    public long ratedCalls() {
        return ratedCalls;
    }

    public void countForRate(long calls) {
        ratedCalls += calls;
    }

    /** Returns whether an hour has passed since the last garbage collection, or many calls have been made for a fleet of some size. */
    public boolean isCollectionDue(long now, long targets) {
        // The last time may be by the clock of another machine, which is ahead.
        return Math.abs(now - lastCollection) >= COLLECTION_MICROS
                || callsSinceCollection >= Math.max(COLLECTION_CALLS_MIN, 2 * targets);
    }

    public void noteCollection(long now) {
        lastCollection = now;
        callsSinceCollection = 0;
    }

    void writeTo(Header.Builder header) {
        header.setLease(lease)
                .setCall(lastCall)
                .setRated(ratedCalls)
                .setCollected(lastCollection)
                .setUncollected(callsSinceCollection);
    }
}
