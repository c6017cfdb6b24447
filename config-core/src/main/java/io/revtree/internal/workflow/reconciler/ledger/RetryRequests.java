package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.report.LedgerReport;
import io.revtree.internal.workflow.reconciler.state.TargetState;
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
        LedgerSnapshot unused = ledger.edit(false, edit -> {
            String place = edit.head().tree().spelled(ConfigPath.parse(path)).toString();
            List<String> targets = targets(edit).targetsAt(edit.records(), place, "", false, Long.MAX_VALUE);
            if (targets.isEmpty()) {
                throw LedgerReport.notATarget(ledger.name(), edit.records(), place);
            }
            // A retry of everything is a step of each restore, and says nothing about commands.
            if (edit.records().hasAgents() && !place.equals("/")) {
                targets.forEach(edit.records().sightings()::forgetEffects);
            }
            retry(edit, targets);
            count.set(targets.size());
        });
        return count.get();
    }

    long retryAll() {
        AtomicLong count = new AtomicLong();
        LedgerSnapshot unused = ledger.edit(false, edit -> {
            VisibleTargets own = targets(edit);
            LedgerRecords records = edit.records();
            Stream<String> halted = Stream.concat(
                    records.rolloutState().staged().stream()
                            .filter(carrier -> carrier.isSuspect() && !carrier.isMember())
                            .map(RolloutTarget::path),
                    records.rolloutState().halts.values().stream()
                            .filter(halt -> !halt.isStop())
                            .flatMap(halt -> halt.targets().stream()));
            List<String> failed = Stream.concat(
                            records.pending()
                                    .filter(row -> !row.trouble().error().isEmpty())
                                    .map(TargetState::path),
                            halted)
                    .distinct()
                    .filter(own::has)
                    .toList();
            retry(edit, failed);
            count.set(failed.size());
        });
        return count.get();
    }

    private static void retry(LedgerEdit edit, List<String> targets) {
        edit.carriers().ifPresent(carriers -> carriers.planner().retry(Set.copyOf(targets)::contains));
        // A halt may name a target that is gone, and a further removal could wipe a device that has moved.
        targets.stream()
                .filter(path ->
                        edit.records().pending(path) != null || edit.records().result(path) != null)
                .forEach(path -> {
                    if (edit.records().hasAgents()) {
                        edit.agents().statements().overrule(path);
                    }
                    edit.makeDue(path);
                });
    }

    long giveUp(String path) {
        AtomicLong count = new AtomicLong();
        LedgerSnapshot unused = ledger.edit(false, edit -> {
            String place = edit.head().tree().spelled(ConfigPath.parse(path)).toString();
            List<TargetState> removed =
                    targets(edit).targetsAt(edit.records(), place, "", true, Long.MAX_VALUE).stream()
                            .map(edit.records()::state)
                            .filter(TargetState::isRemoved)
                            .toList();
            if (count.accumulateAndGet(removed.size(), Math::max) == 0) {
                throw new ReconcilerException(
                        FaultKind.CONFLICT,
                        "the reconciler " + ledger.name() + " has no pending removal at " + place
                                + "; remove the node first, with revtree rm");
            }
            removed.forEach(edit::giveUp);
        });
        return count.get();
    }

    private VisibleTargets targets(LedgerEdit edit) {
        return visible == NodeSet.ALL
                ? VisibleTargets.ALL
                : new VisibleTargets(edit.head().tree().rootIn(visible));
    }
}
