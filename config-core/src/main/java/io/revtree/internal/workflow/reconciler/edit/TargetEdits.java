package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.device.IdentityRules;
import io.revtree.internal.workflow.reconciler.device.PendingMoves;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.Resealer;
import io.revtree.internal.workflow.reconciler.plan.RolloutEvent;
import io.revtree.internal.workflow.reconciler.rollout.RolloutSync;
import io.revtree.internal.workflow.reconciler.rollout.WaveProgress;
import io.revtree.internal.workflow.reconciler.state.CallPermit;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PassReceipts;
import java.util.Optional;

/**
 * The edits of targets that all steps of a {@link LedgerEdit} share. {@link LedgerRecords#put} marks each edited target, and {@link #propagate}
 * lets the {@link IdentityRules} and the roll-outs react to all marked targets together. Not thread-safe.
 */
public final class TargetEdits {

    private final LedgerRecords records;
    private final HeadComparison comparison;
    private final CommitState head;
    private final Optional<IdentityRules> identities;
    private final long now;

    TargetEdits(LedgerRecords records, HeadComparison comparison, long now) {
        this.records = records;
        this.comparison = comparison;
        this.head = comparison.head();
        this.now = now;
        this.identities = records.settings().hasIdentity()
                ? Optional.of(new IdentityRules(records, head, comparison::contentAt, this::repeat))
                : Optional.empty();
    }

    public LedgerRecords records() {
        return records;
    }

    public CommitState head() {
        return head;
    }

    long now() {
        return now;
    }

    HeadComparison comparison() {
        return comparison;
    }

    Resealer resealer() {
        return comparison.resealer();
    }

    Optional<IdentityRules> identities() {
        return identities;
    }

    /** Returns the link to the roll-outs, which only a reconciler with waves has. */
    public Optional<RolloutSync> rollouts() {
        return comparison.rollouts();
    }

    /** Brings the claims, the roll-outs and the permits up to date with the edits so far. It may be called at any time. */
    public void propagate() {
        identities.ifPresent(IdentityRules::apply);
        rollouts().ifPresent(RolloutSync::update);
    }

    /** Propagates the edits, and returns the test of which targets may be called now. */
    public CallGate gate() {
        propagate();
        return new CallGate(records, records.clock(now));
    }

    /** Propagates the edits, and returns the steps of the waves if there are any. Their constructor updates the roll-outs. */
    public Optional<WaveProgress> waves() {
        identities.ifPresent(IdentityRules::apply);
        return rollouts().map(sync -> new WaveProgress(records, sync, now));
    }

    /** Takes the steps of the waves that are due. Each new wave is also an occasion to delete outdated {@link PassReceipts}. */
    void advanceRollouts() {
        long lastWave = records.rollouts().lastWave();
        waves().ifPresent(WaveProgress::advance);
        if (records.rollouts().lastWave() != lastWave) {
            comparison.rollbacks().dropReceipts();
        }
    }

    /** Returns the state of a target, ready for an event. If that event makes an applied target due, it is due since the head. */
    TargetState state(String path) {
        TargetState row = records.pending(path);
        return row != null
                ? row
                : TargetState.applied(
                        path,
                        head.commit().sequence(),
                        now,
                        head.digest(path).isEmpty() ? TargetState.Existence.REMOVED : TargetState.Existence.PRESENT);
    }

    /** Makes a target due at once, whatever the tree does next and however its running call ends. */
    public void makeDue(String path) {
        records.put(state(path).after(new TargetEvent.Retried()));
    }

    /** Makes a target due whose device has lost its state. If it was applied, it needs no wave to get that state back. */
    void restore(String path) {
        TargetState old = state(path);
        TargetState due = old.after(new TargetEvent.Retried());
        records.put(
                records.hasWaves() && old.isApplied()
                        ? due.after(new TargetEvent.Permitted(CallPermit.REPEATED))
                        : due);
    }

    /** Restores a target whose device a call for another path may have changed; returns false if it is gone, or has had no call yet. */
    boolean repeat(String path) {
        boolean repeats = head.has(path) && PendingMoves.holdsDevice(records, path);
        if (repeats) {
            restore(path);
        }
        return repeats;
    }

    /** Forgets a removed target without its call. */
    public void giveUp(TargetState row) {
        records.results().put(row.path(), /* result= */ null, /* firstAfter= */ 0);
        records.put(row.after(new TargetEvent.GivenUp()));
        rollouts().ifPresent(sync -> sync.planner().handle(row.path(), RolloutEvent.OfAdmin.GIVEN_UP));
    }
}
