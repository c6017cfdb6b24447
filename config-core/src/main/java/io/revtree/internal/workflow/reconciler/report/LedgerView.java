package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.TargetStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of one reconciler as one caller sees them, with the results that several of its reports need. Thread-safe. */
final class LedgerView {

    /**
     * The sums over the caller's targets.
     *
     * @param due the pending ones that have not merely drifted
     */
    record Totals(long targets, long drifted, List<TargetState> due) {}

    private final String name;
    private final CallGate gate;
    private final @Nullable CommitState head;
    private final @Nullable String problem;
    private final Redaction redaction;

    private volatile @Nullable Totals totals;
    private volatile @Nullable RolloutReport rollouts;

    /** Takes either the head with which the records were compared, or the reason why there is none. */
    LedgerView(String name, CallGate gate, @Nullable CommitState head, @Nullable String problem, Redaction redaction) {
        this.name = name;
        this.gate = gate;
        this.head = head;
        this.problem = problem;
        this.redaction = redaction;
    }

    /** Returns the view of a caller who may read only a part of the tree. */
    LedgerView restrictedBy(Redaction rights) {
        return new LedgerView(
                name, gate, head, problem == null ? null : "it cannot work; an admin can see why", rights);
    }

    String name() {
        return name;
    }

    LedgerRecords records() {
        return gate.records();
    }

    CallGate gate() {
        return gate;
    }

    Redaction redaction() {
        return redaction;
    }

    VisibleTargets visible() {
        return redaction.visible();
    }

    /** Returns why the reconciler cannot work; null if it can. */
    @Nullable
    String problem() {
        return problem;
    }

    boolean hasHead() {
        return head != null;
    }

    /** Returns the head, or throws {@link ReconcilerException} if the reconciler cannot work. */
    CommitState head() {
        if (head == null) {
            throw new ReconcilerException(FaultKind.CONFLICT, "the reconciler " + name + " cannot work: " + problem);
        }
        return head;
    }

    /** Returns a path in the spelling of the records. */
    String spelled(String path) {
        ConfigPath parsed = ConfigPath.parse(path);
        return (head == null ? parsed : head.tree().spelled(parsed)).toString();
    }

    /** Returns the report on the roll-outs. There must be waves. */
    RolloutReport rollouts() {
        RolloutReport known = rollouts;
        if (known == null) {
            known = new RolloutReport(name, records(), gate.clock(), () -> head == null ? null : head.timeline());
            rollouts = known;
        }
        return known;
    }

    Totals totals() {
        Totals known = totals;
        if (known == null) {
            List<TargetState> pending = records()
                    .targets()
                    .all()
                    .filter(row -> visible().has(row.path()))
                    .toList();
            List<TargetState> due =
                    pending.stream().filter(row -> !row.isDrifted()).toList();
            long targets = visible().isAll()
                    ? records().results().size()
                            + pending.stream().filter(row -> !row.hasResult()).count()
                    : visible()
                            .targetsAt(records(), "/", "", false, Long.MAX_VALUE)
                            .size();
            known = new Totals(
                    targets, pending.size() - due.size() + sharingDevice().count(), due);
            totals = known;
        }
        return known;
    }

    /** Returns the applied targets that have the identity of another one. They show as drifted, since the device can have only one state. */
    Stream<String> sharingDevice() {
        return records()
                .claims()
                .sharing()
                .filter(path -> records().pending(path) == null && visible().has(path));
    }

    /** Returns whether the call of a target is ready, and only waits for its agent to ask. */
    boolean awaitsAgent(TargetState row) {
        return records().hasAgents()
                && TargetReport.state(row, true) == TargetStatus.State.DUE
                && !gate.isHeld(row)
                && !records().pause().holds(row);
    }
}
