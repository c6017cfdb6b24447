package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.edit.LedgerEdit;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.report.TargetReport;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The requests of operators to call targets again, or to give them up. Each returns the number of its targets.
 *
 * @param visible the nodes that exist as targets for the caller
 */
record RetryRequests(Ledger ledger, NodeSet visible) {

    long retry(String path) {
        AtomicLong count = new AtomicLong();
        LedgerSnapshot _ = ledger.edit(false, edit -> {
            LedgerRecords records = edit.targets().records();
            String place = spelled(edit, path);
            List<String> paths = visibleTargets(edit).targetsAt(records, place, "", false, Long.MAX_VALUE);
            if (paths.isEmpty()) {
                throw TargetReport.notATarget(ledger.name(), records, place);
            }
            // A retry of everything is a step of each restore, and does not mean that agents may do less than before.
            if (records.hasAgents() && !place.equals("/")) {
                paths.forEach(records.agents()::forgetEffects);
            }
            retry(edit, paths);
            count.set(paths.size());
        });
        return count.get();
    }

    /** Retries the targets that have an error, or that hold a roll-out. */
    long retryAll() {
        AtomicLong count = new AtomicLong();
        LedgerSnapshot _ = ledger.edit(false, edit -> {
            LedgerRecords records = edit.targets().records();
            Stream<String> holding = Stream.concat(
                    records.rollouts().needingWave().stream()
                            .filter(target -> target.isBlocker() && !target.isInWave())
                            .map(RolloutTarget::path),
                    records.rollouts().halts().stream()
                            .filter(halt -> !halt.isStop())
                            .flatMap(halt -> halt.targets().stream()));
            Stream<String> failing = records.targets()
                    .all()
                    .filter(row -> !row.trouble().error().isEmpty())
                    .map(TargetState::path);
            List<String> paths = Stream.concat(failing, holding)
                    .distinct()
                    .filter(visibleTargets(edit)::has)
                    .toList();
            retry(edit, paths);
            count.set(paths.size());
        });
        return count.get();
    }

    private static void retry(LedgerEdit edit, List<String> paths) {
        LedgerRecords records = edit.targets().records();
        edit.targets().rollouts().ifPresent(sync -> sync.planner().retry(Set.copyOf(paths)::contains));
        for (String path : paths) {
            // A halt may name a target that is gone, and a further removal could wipe a device that has moved.
            if (records.pending(path) != null || records.result(path) != null) {
                if (records.hasAgents()) {
                    edit.agents().statements().overrule(path);
                }
                edit.targets().makeDue(path);
            }
        }
    }

    long giveUp(String path) {
        AtomicLong count = new AtomicLong();
        LedgerSnapshot _ = ledger.edit(false, edit -> {
            LedgerRecords records = edit.targets().records();
            String place = spelled(edit, path);
            List<TargetState> removed =
                    visibleTargets(edit).targetsAt(records, place, "", true, Long.MAX_VALUE).stream()
                            .map(records::state)
                            .filter(TargetState::isRemoved)
                            .toList();
            // A repeated run finds nothing if the first one has been committed.
            if (count.accumulateAndGet(removed.size(), Math::max) == 0) {
                throw new ReconcilerException(
                        FaultKind.CONFLICT,
                        "the reconciler " + ledger.name() + " has no pending removal at " + place
                                + "; remove the node first, with revtree rm");
            }
            removed.forEach(edit.targets()::giveUp);
        });
        return count.get();
    }

    private static String spelled(LedgerEdit edit, String path) {
        return edit.targets().head().tree().spelled(ConfigPath.parse(path)).toString();
    }

    private VisibleTargets visibleTargets(LedgerEdit edit) {
        return visible == NodeSet.ALL
                ? VisibleTargets.ALL
                : new VisibleTargets(edit.targets().head().tree().rootIn(visible));
    }
}
