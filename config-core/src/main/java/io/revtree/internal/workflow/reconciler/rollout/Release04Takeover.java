package io.revtree.internal.workflow.reconciler.rollout;

import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.plan.AdoptedRollout;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.Release04Rollouts;
import java.util.List;

/** The takeover of the roll-outs that release 0.4 has left open. They begin anew with a first wave, and their halts stay halts. */
record Release04Takeover(LedgerRecords records, RolloutSync sync) {

    void run() {
        List<Release04Rollouts.Open> open = records.release04().open();
        List<String> freed = records.targets()
                .all()
                .map(TargetState::path)
                .filter(records.targets()::isExempt)
                .toList();
        records.discardPendingChanges();
        open.forEach(rollout -> rollout.targets().forEach(target -> noteCall(rollout, target)));
        sync.searchAll(false);
        AdoptedRollout.addAll(
                open.stream().map(this::adopted).toList(),
                records.release04().lastNumber(),
                records.rollouts(),
                records.settings().waveRules());
        freed.forEach(path -> sync.planner().handle(path, RolloutEvent.OfAdmin.FREED));
        Alarms.markRaised(records);
    }

    /** A target that was called in the present wave has not passed its changes, even if it is applied. */
    private void noteCall(Release04Rollouts.Open rollout, Release04Rollouts.Target target) {
        String path = target.path();
        boolean hasHalted = hasHalted(rollout, target);
        if (!target.isInPresentWave() || (!hasHalted && records.targets().isUncalledIn(rollout.number(), path))) {
            return;
        }
        if (records.rollouts().target(path) == null) {
            sync.unpassSince(path, target.since());
        }
        sync.planner()
                .handle(
                        path,
                        new RolloutEvent.FailedEarlier(
                                target.hasFailed() ? cause(rollout, path) : Failure.Cause.INTERRUPTED,
                                target.hasFailed() && !hasHalted
                                        ? Failure.Handling.ACCEPTED
                                        : Failure.Handling.BLOCKING,
                                change -> change.commit() <= rollout.lastCommit()));
    }

    private AdoptedRollout adopted(Release04Rollouts.Open rollout) {
        List<String> failed = rollout.targets().stream()
                .filter(target -> hasHalted(rollout, target))
                .map(Release04Rollouts.Target::path)
                .toList();
        return new AdoptedRollout(
                rollout.number(),
                rollout.start(),
                rollout.lastCommit(),
                rollout.targets().stream().map(Release04Rollouts.Target::path).toList(),
                failed,
                failed.isEmpty()
                        ? Halt.Cause.STOPPED
                        : Halt.Cause.valueOf(cause(rollout, failed.get(0)).name()),
                rollout.halt(),
                rollout.checkError(),
                rollout.stop().isEmpty() ? null : rollout.stop().split(": ", 2)[0]);
    }

    private static boolean hasHalted(Release04Rollouts.Open rollout, Release04Rollouts.Target target) {
        return !rollout.halt().isEmpty() && target.hasFailed() && target.isInPresentWave();
    }

    private Failure.Cause cause(Release04Rollouts.Open rollout, String path) {
        if (!rollout.checkError().isEmpty()) {
            return Failure.Cause.CHECK_FAILED;
        }
        return records.state(path).waits() ? Failure.Cause.REFUSED : Failure.Cause.TIMED_OUT;
    }
}
