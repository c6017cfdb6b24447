package io.revtree.internal.workflow.reconciler.edit;

import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.settings.AgentSettings;
import io.revtree.internal.workflow.reconciler.settings.CallLimits;
import io.revtree.internal.workflow.reconciler.state.CallState;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.Objects;

/**
 * The input of an agent's call.
 *
 * @param settings the settings with which the call began, which may have changed since
 * @param isRollback whether the call only brings a rollback, which an agent must not undo even if it then loses contact. It is false in
 *     {@link #ofFetched}
 */
public record AgentAssignment(Assignment call, AgentSettings settings, boolean isRollback) {

    /**
     * Builds the input of a running call again from the records, so that any server can record its agent's report. The caller has yet to
     * {@linkplain Assignment#record record} its reads.
     */
    public static AgentAssignment ofFetched(
            InstanceContext context,
            LedgerRecords records,
            TargetState row,
            CallState.Running call,
            CommitState state) {
        CallState.Fetched fetched = Objects.requireNonNull(call.fetched());
        var attempt = new Assignment.Attempt(
                call.number(),
                row.trouble().attempts(),
                /* isCertain= */ false,
                records.callFormat().isNative());
        CallLimits limits = records.settings().requireAgents().settings().limits();
        return new AgentAssignment(
                new Assignment(context, state, records.result(row.path()), row, attempt, /* isForAgent= */ true),
                new AgentSettings(fetched.reads(), fetched.readsReferences(), fetched.isSealed(), limits),
                /* isRollback= */ false);
    }
}
