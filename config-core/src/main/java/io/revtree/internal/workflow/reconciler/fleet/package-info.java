/**
 * The picture of all targets of a branch. {@code TargetGroups} follows only the head, and {@code FleetCensus} adds the states of the
 * pending targets, so a roll-out does not read the applied ones again. Start with {@code FleetReader}.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.fleet;

import org.jspecify.annotations.NullMarked;
