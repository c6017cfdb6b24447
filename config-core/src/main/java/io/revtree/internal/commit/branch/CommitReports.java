package io.revtree.internal.commit.branch;

import io.revtree.ConfigObserver;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ObserverList;
import io.revtree.internal.util.thread.SystemCalls;
import java.time.Duration;

/** Reports to the {@link ConfigObserver} how commits to a branch ended. Measures nothing if there is none. Immutable. */
final class CommitReports {

    private final String branch;
    private final ObserverList observers;

    CommitReports(String branch, ObserverList observers) {
        this.branch = branch;
        this.observers = observers;
    }

    /** Reports a commit that has an outcome. One that changed nothing is not reported. */
    void ended(PendingCommit pending) {
        if (observers.isEmpty()) {
            return;
        }
        Duration time = Duration.ofNanos(SystemCalls.nanoTime() - pending.arrivedNanos);
        int tries = pending.losses + 1;
        Throwable fault = pending.fault();
        if (fault != null) {
            observers.commitFailed(branch, fault, time, tries);
        } else if (pending.draft().moves()) {
            observers.committed(branch, pending.draft().next().commit().commit(), time, tries, merged(pending));
        }
    }

    private static boolean merged(PendingCommit pending) {
        Draft draft = pending.draft();
        CommitObject madeOn = pending.attempt.madeOn();
        return madeOn == null
                ? !draft.forward() && draft.next().commit().commit().parents().size() > 1
                : !madeOn.id().equals(draft.base().commit().id());
    }
}
