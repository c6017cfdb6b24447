/** The stored form of roll-outs and of the presence of agents, and the times of waves. See docs/format.md, chapter 9. */
@NullMarked
package io.revtree.internal.workflow.rollout;

import org.jspecify.annotations.NullMarked;
