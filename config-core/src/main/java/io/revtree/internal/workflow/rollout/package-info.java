/**
 * The parts of roll-outs that need no users' tree: their records, the division into waves, and the decision whether a target may be called.
 * See docs/design/rollouts.md.
 */
@NullMarked
package io.revtree.internal.workflow.rollout;

import org.jspecify.annotations.NullMarked;
