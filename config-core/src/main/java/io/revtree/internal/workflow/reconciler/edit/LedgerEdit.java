package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.workflow.reconciler.call.SoakedWave;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.MoveHistory;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.store.BlobId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One transaction on the records of a reconciler, which are compared with the head of the branch when it begins. It hands out the steps of a
 * round by topic. Each step may be repeated, because a transaction whose answer was lost runs again. Not thread-safe.
 */
public final class LedgerEdit {

    private final InstanceContext context;
    private final LedgerRecords records;
    private final TargetEdits targets;
    private final CallRecorder calls;
    private final long now;

    private LedgerEdit(InstanceContext context, LedgerRecords records, HeadComparison comparison) {
        this.context = context;
        this.records = records;
        this.now = context.repository().now();
        this.targets = new TargetEdits(records, comparison, now);
        this.calls = new CallRecorder(context, targets);
    }

    /**
     * Begins a transaction, and makes the targets due that differ at a head.
     *
     * @param known returns the state of a commit if it is in memory
     */
    public static LedgerEdit begin(
            InstanceContext context,
            LedgerRecords records,
            CommitState head,
            MoveHistory.Merges merges,
            DeadlineGuard deadlines,
            Function<BlobId, @Nullable CommitState> known) {
        HeadComparison comparison = new HeadComparison(context.repository(), records, head, merges, deadlines);
        comparison.run(known);
        LedgerEdit edit = new LedgerEdit(context, records, comparison);
        edit.targets.propagate();
        if (records.hasAgents()) {
            new OutdatedCalls(edit.targets).repeatForAgents();
        }
        return edit;
    }

    /** Returns the steps that record the calls of a driver. */
    public CallRecorder calls() {
        return calls;
    }

    public DriftRecorder drift() {
        return new DriftRecorder(context, targets);
    }

    /** Returns the steps for a reconciler that the servers run for agents. */
    public AgentEdit agents() {
        return new AgentEdit(targets, calls, new StatementCheck(context.repository(), records));
    }

    public Brakes brakes() {
        return new Brakes(records);
    }

    /** Returns the steps that the requests of operators share with the others. */
    public TargetEdits targets() {
        return targets;
    }

    /**
     * Lets the holder of a lease begin calls, unless one with a higher number has done so; returns the number that is recorded now. The
     * numbers of its calls begin at the present time in microseconds, so they exceed earlier ones even if the store has lost some.
     */
    public long claim(long lease) {
        if (records.counter().raiseLease(lease)) {
            records.counter().skipTo(now);
            records.waveTimer().takeOver();
        }
        return records.counter().lease();
    }

    /** Returns the highest number of a call. It never falls, unless the store loses writes. */
    public long lastCall() {
        return records.counter().lastCall();
    }

    /** Treats the records as those of a copy, after the store has lost writes. Later calls get numbers above one that was given out. */
    public void markAsCopy(long lastCall) {
        CopiedLedger.mark(records, now);
        records.counter().skipTo(Math.max(lastCall, now));
    }

    /** Makes the targets due whose last calls lacked something that this instance would give them. Only the holder of the lease does this. */
    public void repeatOutdatedCalls() {
        new OutdatedCalls(targets).repeatFor(context.options());
    }

    /** Records the verdict of a check: its error, or null if the wave passes. */
    public void checked(SoakedWave wave, @Nullable String error) {
        targets.waves().ifPresent(waves -> waves.checked(wave, error));
    }

    /** Passes, halts and opens the waves for which the time has come. Only the holder of the lease does this. */
    public void advanceRollouts() {
        targets.advanceRollouts();
    }

    /** Returns whether garbage is to be collected now, and notes that. A transaction without edits leaves no garbage. */
    public boolean beginsCollection() {
        boolean begins =
                records.counter().isCollectionDue(now, records.results().size()) && records.isEdited();
        if (begins) {
            records.counter().noteCollection(now);
        }
        return begins;
    }

    /** Returns whether this transaction has replaced a secret, so that the older states of the side branch must become garbage. */
    public boolean hasResealed() {
        return targets.resealer().hasSealed();
    }
}
