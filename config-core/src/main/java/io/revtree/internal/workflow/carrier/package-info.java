/** The link between the targets of a ledger and the planner of its waves: the changes that each target carries, and its permit. */
@NullMarked
package io.revtree.internal.workflow.carrier;

import org.jspecify.annotations.NullMarked;
