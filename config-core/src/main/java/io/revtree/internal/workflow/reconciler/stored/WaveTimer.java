package io.revtree.internal.workflow.reconciler.stored;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import io.revtree.internal.workflow.reconciler.settings.WavePolicy;
import io.revtree.ledger.LedgerProtos.Plan;

/**
 * The stopwatch for the time-out of the open wave, and the beginning of its soak. Times are microseconds by the clock of the lease's holder.
 * Only reads are thread-safe.
 */
public final class WaveTimer {

    /** The time that the stopwatch had counted when it was last stopped. */
    private long counted;

    /** The time at which it was started again; 0 while it is stopped. */
    private long runningSince;

    private long soakSince;
    private boolean hasProbed;

    WaveTimer(Plan plan) {
        counted = plan.getRan();
        runningSince = plan.getRunningSince();
        soakSince = plan.getSoakSince();
        hasProbed = plan.getHasSummoned();
    }

    /** Returns the times as seen at one moment. */
    WaveClock at(long now, WavePolicy policy) {
        return new WaveClock(
                CommitObject.instant(now),
                CallWindow.parse(policy.window()),
                soakSince == 0 ? null : CommitObject.instant(soakSince + policy.soakMicros()),
                runningSince == 0 ? null : CommitObject.instant(runningSince + policy.timeoutMicros() - counted));
    }

    /** Prepares for the next wave. */
    public void reset() {
        counted = 0;
        runningSince = 0;
        soakSince = 0;
    }

    /** Drops the times that another instance has stored, so that no two clocks are compared. The soak begins again. */
    public void takeOver() {
        runningSince = 0;
        soakSince = 0;
    }

    /**
     * Lets the stopwatch run, and returns whether a time-out is reached. It then begins again from zero, since a member that drifts or is
     * retried afterwards must not fail at once.
     */
    public boolean run(long now, long timeoutMicros) {
        if (elapsed(now) < timeoutMicros) {
            runningSince = runningSince == 0 ? now : runningSince;
            return false;
        }
        counted = 0;
        runningSince = 0;
        return true;
    }

    public void stop(long now) {
        counted = elapsed(now);
        runningSince = 0;
    }

    private long elapsed(long now) {
        return counted + (runningSince == 0 ? 0 : Math.max(0, now - runningSince));
    }

    /** Returns the beginning of the soak; 0 while the wave waits for a call. */
    public long soakSince() {
        return soakSince;
    }

    /** Begins the soak, unless it has begun. */
    public void beginSoak(long now) {
        if (soakSince == 0) {
            soakSince = now;
            hasProbed = false;
        }
    }

    public void cancelSoak() {
        soakSince = 0;
    }

    /** Gives the health probes after this soak a whole time-out, and returns true, unless they have begun already. */
    public boolean beginProbes() {
        if (hasProbed) {
            return false;
        }
        hasProbed = true;
        counted = 0;
        return true;
    }

    void writeTo(Plan.Builder plan) {
        plan.setRan(counted)
                .setRunningSince(runningSince)
                .setSoakSince(soakSince)
                .setHasSummoned(hasProbed);
    }
}
