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
 * @param settings those with which it began
 * @param isRollback whether the call only brings a rollback, from which no agent falls back; known only where it begins
 */
public record AgentAssignment(Assignment call, AgentSettings settings, boolean isRollback) {

    /** Returns the input of a running call once more, without its reads, given the state of the commit that its agent has fetched. */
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
                false,
                records.callFormat().isNative());
        CallLimits limits = records.settings().requireAgents().settings().limits();
        return new AgentAssignment(
                new Assignment(context, state, records.result(row.path()), row, attempt, true),
                new AgentSettings(fetched.reads(), fetched.readsReferences(), fetched.isSealed(), limits),
                false);
    }
}
