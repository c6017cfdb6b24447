package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.input.LedgerCursor;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import java.util.stream.Stream;

/** The handling of a ledger in a copy of a tree or a restored backup, whose records do not tell what the devices have now. */
public final class CopiedLedger {

    private CopiedLedger() {}

    /** Pauses the reconciler, makes all targets due, and lets all roll-outs begin anew. The branch need not exist. */
    public static void mark(LedgerRecords records, long now) {
        records.pause().pause(PauseState.Reason.COPY);
        if (records.hasWaves()) {
            records.restartChangeSearch();
            LedgerCursor cursor = records.position().cursor();
            Planner planner = new Planner(
                    records.rollouts(),
                    records.settings().waveRules(),
                    cursor.sequence(),
                    new RolloutRecord.Start(cursor.commit(), now),
                    (target, changes) -> {});
            planner.restart();
            planner.endHalts();
        }
        if (records.hasAgents()) {
            records.targets()
                    .all()
                    .filter(TargetState::isRunning)
                    .forEach(row -> records.agents()
                            .noteUnrecordedCalls(row.path(), records.counter().lastCall()));
        }
        Stream.concat(
                        records.targets().all().map(TargetState::path),
                        records.results().all().map(CallResult::path))
                .forEach(path -> records.put(records.state(path).after(new TargetEvent.Copied(now))));
    }
}
