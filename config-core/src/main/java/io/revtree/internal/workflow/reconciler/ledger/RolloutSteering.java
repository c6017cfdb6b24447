package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.device.PendingMoves;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.TargetListing;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.edit.TargetEdits;
import io.revtree.internal.workflow.reconciler.plan.Planner;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent;
import io.revtree.internal.workflow.reconciler.report.RolloutReport;
import io.revtree.internal.workflow.reconciler.report.TargetReport;
import io.revtree.internal.workflow.reconciler.rollout.WaveProgress;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.FreedTargets;
import io.revtree.status.Rollout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * One request of an admin to the roll-outs of a reconciler: {@code next}, {@code stop} or {@code now}. If the store's answer is lost, the
 * transaction runs again on a state that has its edit already, and must not be refused then. For one use by one thread.
 */
final class RolloutSteering {

    private static final int COMMITS_LISTED_MAX = 20;
    private static final int COMMITS_SEARCHED_MAX = 1_000;

    private final Ledger ledger;
    private boolean hasRun;

    RolloutSteering(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Counts a wave as passed. The caller names it, so that a repeated request does not pass the next one too. */
    void pass(long number, int wave) {
        LedgerSnapshot _ = edit((edit, planner) -> {
            boolean isPresent = open(edit).stream().anyMatch(each -> each.number() == number && each.wave() == wave);
            if (isPresent && planner.waves().skip(number)) {
                edit.waves().ifPresent(WaveProgress::openWave);
            } else if (!hasRun) {
                throw refusal(
                        isPresent
                                ? "has not begun the next wave of roll-out " + number + "; revtree status "
                                        + ledger.name() + " --pending shows what its targets wait for"
                                : "has no roll-out " + number + " that is still in that wave; revtree rollout "
                                        + ledger.name() + " shows the open ones");
            }
        });
    }

    private List<Rollout> open(TargetEdits edit) {
        return new RolloutReport(ledger.name(), edit.records(), edit.gate().clock()).open();
    }

    void stop(String author) {
        LedgerSnapshot _ = edit((edit, planner) -> {
            planner.beginWaitingRollouts();
            List<Rollout> open = open(edit);
            if (open.isEmpty()) {
                throw refusal("has no open roll-out; revtree pause " + ledger.name() + " stops all calls");
            }
            open.forEach(rollout -> planner.stop(rollout.number(), "stopped by " + author));
        });
    }

    /** Lets the targets at or below a path have their present state without a wave. */
    FreedTargets free(String path) {
        if (path.isBlank()) { // as from an unset variable of a script
            throw new InvalidPathException(path, "the path is empty; write / to free all targets");
        }
        Map<String, Long> dueSince = new HashMap<>();
        LedgerSnapshot after = edit((edit, planner) -> {
            LedgerRecords records = edit.records();
            String place = edit.head().tree().spelled(ConfigPath.parse(path)).toString();
            if (place.equals("/")) {
                free(edit, planner, place, dueSince);
                records.rollouts()
                        .targets()
                        .forEach(target -> planner.handle(target.path(), RolloutEvent.OfAdmin.FREED));
                planner.endHalts();
            } else if (!TargetListing.hasAny(records, place)) {
                throw TargetReport.notATarget(ledger.name(), records, place);
            } else {
                free(edit, planner, place, dueSince);
            }
        });
        return withCommits(dueSince, after);
    }

    /** Frees the targets at a place that wait or are running. An applied canary stays in its wave, unless it has a newer state to get. */
    private static void free(TargetEdits edit, Planner planner, String place, Map<String, Long> dueSince) {
        LedgerRecords records = edit.records();
        CallGate gate = edit.gate();
        for (String target : TargetListing.pending(records, place)) {
            TargetState row = records.state(target);
            boolean waits = gate.isHeld(row)
                    || (!row.permit().isFree() && TargetPresence.isAbsent(records, row))
                    || (records.hasAgents() && row.permit() == CallPermit.ADMITTED);
            if (waits || row.isRunning()) {
                PendingMoves.connected(records, target)
                        .forEach(each -> planner.handle(each.path(), RolloutEvent.OfAdmin.FREED));
            }
            if (waits) {
                dueSince.put(target, row.since());
            }
        }
    }

    /** Returns the answer, with the newest commits that the freed targets now get without a wave. */
    private FreedTargets withCommits(Map<String, Long> dueSince, LedgerSnapshot snapshot) {
        Timeline timeline = new Timeline(ledger.repository(), snapshot.head());
        long oldest = dueSince.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        long next = snapshot.head().commit().sequence();
        long end = Math.max(Math.max(1, oldest), next - COMMITS_SEARCHED_MAX);
        List<CommitId> commits = new ArrayList<>();
        try {
            for (; next >= end && commits.size() < COMMITS_LISTED_MAX; next--) {
                CommitStep step = timeline.stepTo(next);
                if (step == null) {
                    break;
                }
                if (step.affected(snapshot.records()).stream()
                        .anyMatch(path -> dueSince.getOrDefault(path, Long.MAX_VALUE) <= step.sequence())) {
                    commits.add(new CommitId(step.after().commit().id()));
                }
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The targets are free all the same, and the answer says that the list is not complete.
        }
        return new FreedTargets(dueSince.size(), List.copyOf(commits), next < oldest);
    }

    private LedgerSnapshot edit(BiConsumer<TargetEdits, Planner> edits) {
        return ledger.edit(false, edit -> {
            edits.accept(
                    edit.targets(),
                    edit.targets()
                            .rollouts()
                            .orElseThrow(() -> refusal("has no waves; start it with --waves"))
                            .planner());
            hasRun = true;
        });
    }

    private ReconcilerException refusal(String problem) {
        return new ReconcilerException(FaultKind.CONFLICT, "the reconciler " + ledger.name() + " " + problem);
    }
}
