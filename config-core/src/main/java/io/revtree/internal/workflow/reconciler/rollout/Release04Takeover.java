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
        // 1. Read the old roll-outs, before the restart of the search deletes them.
        List<Release04Rollouts.Open> open = records.release04().open();
        List<String> freed = records.targets()
                .all()
                .map(TargetState::path)
                .filter(records.targets()::isFreedByRelease04)
                .toList();
        records.restartChangeSearch();

        // 2. Compute the pending changes. Those of the called targets come first, since searchAll would take an applied
        //    one as passed.
        open.forEach(rollout -> rollout.targets().forEach(target -> noteCall(rollout, target)));
        sync.searchAll(/* predictsReadsAgain= */ false);

        // 3. Give the changes their old roll-outs and halts, and free the targets that an admin had freed.
        AdoptedRollout.addAll(
                open.stream().map(this::adopted).toList(),
                records.release04().lastNumber(),
                records.rollouts(),
                records.settings().waveRules());
        freed.forEach(path -> sync.planner().handle(path, RolloutEvent.OfAdmin.FREED));

        // 4. Operators have been notified of these halts already.
        Alarms.markRaised(records);
    }

    /**
     * A target that was called in the present wave has not passed its changes, even if it is applied. It becomes a blocker, and so the
     * canary, unless release 0.4 has tolerated its failure.
     */
    private void noteCall(Release04Rollouts.Open rollout, Release04Rollouts.Target target) {
        String path = target.path();
        boolean hasHalted = hasHalted(rollout, target);
        if (!target.isInPresentWave() || (!hasHalted && records.targets().isUncalledIn(rollout.number(), path))) {
            return;
        }
        if (records.rollouts().target(path) == null) {
            sync.markPendingSince(path, target.since());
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
        AdoptedRollout.Failed halt = failed.isEmpty()
                ? null
                : new AdoptedRollout.Failed(
                        failed,
                        Halt.Cause.valueOf(cause(rollout, failed.get(0)).name()),
                        rollout.halt(),
                        rollout.checkError());
        return new AdoptedRollout(
                rollout.number(),
                rollout.start(),
                rollout.lastCommit(),
                rollout.targets().stream().map(Release04Rollouts.Target::path).toList(),
                halt,
                rollout.stop());
    }

    private static boolean hasHalted(Release04Rollouts.Open rollout, Release04Rollouts.Target target) {
        return !rollout.halt().isEmpty() && target.hasFailed() && target.isInPresentWave();
    }

    private Failure.Cause cause(Release04Rollouts.Open rollout, String path) {
        if (!rollout.checkError().isEmpty()) {
            return Failure.Cause.CHECK_FAILED;
        }
        boolean hasFailedPermanently = records.state(path).isStuck();
        return hasFailedPermanently ? Failure.Cause.REFUSED : Failure.Cause.TIMED_OUT;
    }
}
