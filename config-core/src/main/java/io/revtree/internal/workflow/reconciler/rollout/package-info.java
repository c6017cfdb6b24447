/**
 * The link between the targets of a ledger and the planner of its waves. Start at {@code RolloutSync}. {@code PendingChangeSearch} finds the
 * changes that each target has yet to pass, and {@code WaveProgress} lets the time of a wave pass.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.rollout;

import org.jspecify.annotations.NullMarked;
