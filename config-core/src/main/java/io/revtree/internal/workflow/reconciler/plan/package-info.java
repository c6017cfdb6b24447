/**
 * The decisions of roll-outs, without a store, a tree, a clock or a thread. {@code Planner} is the entry. {@code StageTransitions} is the state
 * machine of one target, {@code WaveCycle} opens and closes waves, and {@code WaveChoice} picks their members. See docs/design/rollouts.md.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.plan;

import org.jspecify.annotations.NullMarked;
