package io.revtree.internal.workflow.reconciler.ledger;

import io.revtree.internal.workflow.reconciler.settings.AgentSettings;

/**
 * The input of an agent's call.
 *
 * @param settings those with which it began
 * @param isRollback whether the call only brings a rollback, from which no agent falls back; known only where it begins
 */
public record AgentAssignment(Assignment call, AgentSettings settings, boolean isRollback) {}
