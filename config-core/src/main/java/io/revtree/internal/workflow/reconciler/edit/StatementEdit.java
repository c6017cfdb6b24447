package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.internal.workflow.reconciler.due.Alarms;
import io.revtree.internal.workflow.reconciler.edit.StatementCheck.Finding;
import io.revtree.internal.workflow.reconciler.state.TargetEvent;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recording of what a {@link StatementCheck} has found, when an agent's account of its last call differs from the ledger's. If the host lacks
 * something, its target has drifted. If the agent has had a call that the ledger does not know, its target is <em>disputed</em>: the tree may be
 * the outdated side, so it gets no call until an operator retries it. For one transaction, by one thread.
 */
public final class StatementEdit {
    private static final String ALARM =
            "targets are held, since their agents have had calls that this tree does not know, as after a restore or with a wrong store;"
                    + " revtree status lists them, and revtree retry sends them this tree's values. After a restore, the other reconcilers need a retry or a resume too";

    private final TargetEdits edit;
    private final LedgerRecords records;
    private final StatementCheck check;
    private final long now;
    private final Set<String> disputed = new HashSet<>();
    private boolean hasSecondDispute;

    StatementEdit(TargetEdits edit, StatementCheck check) {
        this.edit = edit;
        this.records = edit.records();
        this.check = check;
        this.now = edit.now();
    }

    /**
     * Records a finding, unless a call has overtaken it.
     *
     * @param served returns all targets of the agent. An agent names only one call, so an unknown one puts all of them in doubt
     */
    public void record(Finding finding, Supplier<Stream<String>> served) {
        String path = finding.path();
        AgentVerdict verdict = check.newVerdict(path, finding.statement(), finding.hasSecondAgent());
        if (verdict == null || check.lastCall(path) != finding.lastCall()) {
            return; // the records have the verdict already, or the statement is out of date
        }
        TargetState row = edit.state(path);
        if (verdict == AgentVerdict.UNKNOWN_CALL) {
            // A first agent of a single target leaves exactly one disputed target, so this is true once, for the second
            // agent.
            hasSecondDispute |= records.targets().counts().disputed() == 1;
            served.get().filter(check::heedsStatements).forEach(this::dispute);
        } else if (row.isApplied() || row.isDrifted()) {
            records.put(
                    row.after(new TargetEvent.Observed(verdict == AgentVerdict.AGREES ? null : verdict.storedText())));
        } else {
            // The target is due anyway, and must now get its call even if the tree returns to its applied state.
            records.put(row.after(TargetEvent.StateUnknown.KEEPING_SINCE));
        }
    }

    private void dispute(String path) {
        records.put(edit.state(path).after(new TargetEvent.Contradicted(AgentVerdict.UNKNOWN_CALL.storedText())));
        disputed.add(path);
    }

    /** Raises one alarm for the targets that these steps have disputed, and returns its reason; null if none is needed. */
    public @Nullable String raiseAlarm() {
        return !disputed.isEmpty() && Alarms.raiseDispute(records, disputed, ALARM, now) ? ALARM : null;
    }

    /**
     * Returns whether these steps show that the tree lacks commits: a second agent has had an unknown call. A single one may only use the
     * wrong store, and must not stop other reconcilers.
     */
    public boolean showsLostCommits() {
        return hasSecondDispute;
    }

    /** Returns whether the records have all that follows from a statement, so that its agent may get a call. */
    public boolean isRecorded(String path, AgentStatement statement) {
        return check.newVerdict(path, statement, /* hasSecondAgent= */ false) == null;
    }

    /** Lets a target have its next call whatever its agent has stated, or will state on its return. */
    public void overrule(String path) {
        TargetState row = records.state(path);
        if (row.isDisputed()) {
            records.put(row.after(new TargetEvent.Overruled()));
        }
        records.agents().noteRetry(path, records.counter().lastCall());
    }
}
