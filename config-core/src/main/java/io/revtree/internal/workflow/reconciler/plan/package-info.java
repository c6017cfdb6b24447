/**
 * The decisions of roll-outs, without a store, a tree, a clock or a thread. {@code Planner} takes the events, and {@code WaveChoice} picks
 * each wave. See docs/design/rollouts.md.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.plan;

import org.jspecify.annotations.NullMarked;
