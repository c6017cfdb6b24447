package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.internal.workflow.reconciler.stored.TargetTable;
import org.jspecify.annotations.Nullable;

/** The rules by which a reconciler pauses itself when too many targets fail or are about to be removed, and the end of a pause. */
public record Brakes(LedgerRecords records) {

    private static final int MASS_REMOVAL_TARGETS_MIN = 10;

    public boolean isPaused() {
        return records.pause().isPaused();
    }

    /** Pauses the reconciler if a limit is reached. */
    public void apply(CallLimits limits) {
        if (isPaused()) {
            return;
        }
        long targets = records.results().size();
        TargetTable.Counts counts = records.targets().counts();
        if (!limits.allowsMassRemoval() && targets >= MASS_REMOVAL_TARGETS_MIN && 2 * counts.removals() > targets) {
            records.pause().pause(PauseState.Reason.REMOVALS);
        } else if (counts.failures() >= limits.failuresMax()) {
            records.pause().pause(PauseState.Reason.FAILURES);
        }
    }

    /** Returns a warning if half of the targets are failing or about to be removed, and no brake has come on; otherwise null. */
    public @Nullable String warning(CallLimits limits) {
        TargetTable.Counts counts = records.targets().counts();
        long half = Math.max(2, (records.results().size() + 1) / 2);
        String ofAll = " of " + records.results().size() + " targets are ";
        if (!isPaused() && !limits.allowsMassRemoval() && counts.removals() >= half) {
            return counts.removals() + ofAll + "being removed or moved, which is too few for the brake";
        }
        return !isPaused() && !records.hasWaves() && counts.failures() >= half
                ? counts.failures() + ofAll + "failing, and the calls go on"
                : null;
    }

    /** Ends any pause. The failures so far no longer count, nor do the removals if their brake has shown them to the operator. */
    public void resume() {
        if (isPaused()) {
            var resumed = new TargetEvent.Resumed(records.pause().reason() == PauseState.Reason.REMOVALS);
            records.targets().all().forEach(row -> records.put(row.after(resumed)));
            records.pause().resume();
        }
    }
}
