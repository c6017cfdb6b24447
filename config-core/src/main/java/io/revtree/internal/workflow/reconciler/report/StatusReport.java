package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.settings.OptionList;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.RolloutHalt;
import io.revtree.status.Rollouts;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The status of a reconciler as a whole, as {@code revtree status} shows it. Thread-safe. */
public final class StatusReport {

    /** The parts of the status that need a look at each due target. */
    private record Details(@Nullable Rollouts rollouts, long awaitingAgent, long absent) {}

    private final LedgerView view;
    private final LedgerRecords records;
    private final VisibleTargets visible;
    private volatile @Nullable Details details;

    StatusReport(LedgerView view) {
        this.view = view;
        this.records = view.records();
        this.visible = view.visible();
    }

    /**
     * Returns the status.
     *
     * @param instance the living holder of the lease; null for none
     * @param writeProblem why this process cannot write to the store, which may also be why there is no instance; null if it can
     * @param halts the explanations of the halts
     * @param steering null unless the caller steers the reconciler and sees only a part of the tree
     */
    public ReconcilerStatus of(
            @Nullable String instance,
            @Nullable Instant lastSeen,
            @Nullable String writeProblem,
            List<RolloutHalt> halts,
            @Nullable SteeringReport steering) {
        LedgerView.Totals totals = view.totals();
        Details more = details();
        String options =
                OptionList.of(records.settings(), records.declaredReads()).toString();
        // A disputed target is among the due ones, since commits wait for it, but operators see it as drifted.
        List<TargetState> due =
                totals.due().stream().filter(row -> !row.isDisputed()).toList();
        int disputed = totals.due().size() - due.size();
        return new ReconcilerStatus(
                view.name(),
                records.settings().pattern(),
                records.settings().branch(),
                view.hasHead() ? new CommitId(view.head().commit().id()) : null,
                totals.targets(),
                due.size(),
                due.stream().filter(TargetState::hasError).count(),
                totals.drifted() + disputed,
                due.stream()
                        .map(TargetState::sinceTime)
                        .min(Long::compare)
                        .map(CommitObject::instant)
                        .orElse(null),
                visible.isAll() || steering != null
                        ? PauseText.forOperator(view.name(), records)
                        : PauseText.withoutCounts(records.pause()),
                instance,
                lastSeen,
                problem(instance == null && !totals.due().isEmpty() ? writeProblem : null),
                more.rollouts == null ? null : with(halts, steering, more.rollouts),
                records.hasAgents() ? more.awaitingAgent : null,
                more.absent,
                visible.isAll() && !options.isEmpty() ? options : null);
    }

    private static Rollouts with(List<RolloutHalt> halts, @Nullable SteeringReport steering, Rollouts rest) {
        String unexplained =
                steering == null || rest.halted() == null ? rest.halted() : "no wave opens; an admin can see why";
        return new Rollouts(
                rest.policy(),
                rest.held(),
                rest.queued(),
                rest.oldestHeld(),
                halts.isEmpty()
                        ? unexplained
                        : halts.stream().map(StatusReport::sentence).collect(Collectors.joining("; ")),
                rest.windowOpens(),
                steering == null ? rest.open() : steering.open(),
                rest.unproved(),
                rest.soakSeconds(),
                halts,
                rest.openWave());
    }

    private static String sentence(RolloutHalt halt) {
        return "halted " + halt.title()
                + halt.remedies().stream()
                        .limit(1)
                        .map(remedy -> "; " + remedy.purpose() + ": revtree " + remedy.command())
                        .collect(Collectors.joining());
    }

    private Details details() {
        Details known = details;
        if (known == null) {
            List<TargetState> due = view.totals().due();
            known = new Details(
                    records.hasWaves() ? view.rollouts().status(due, visible) : null,
                    due.stream().filter(view::awaitsAgent).count(),
                    records.hasAgents()
                            ? records.agents().absent().filter(visible::has).count()
                            : due.stream()
                                    .filter(row -> TargetPresence.isAbsent(records, row))
                                    .count());
            details = known;
        }
        return known;
    }

    private @Nullable String problem(@Nullable String writeProblem) {
        if (view.problem() != null) {
            return view.problem();
        } else if (records.position().isIncomplete()) {
            return "a damaged part of the tree may hide targets, and only the others are served; run revtree verify";
        }
        return writeProblem == null ? null : "the store takes no writes" + (visible.isAll() ? ": " + writeProblem : "");
    }
}
