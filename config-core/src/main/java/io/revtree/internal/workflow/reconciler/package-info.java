/**
 * The ledger of each reconciler: the records of which targets need a call, and the decisions about when they get it. The threads that make the
 * calls are in {@code config-reconciler}, whose {@code Engine} lists the steps of a round. docs/design/ledger.md and docs/design/rollouts.md
 * have the reasons.
 *
 * <p>The packages, from the lowest:
 *
 * <ul>
 *   <li>{@code call}, {@code input} and {@code settings} have plain values.
 *   <li>{@code state} is the state machine that tells whether a target is due, and {@code plan} tells when its wave has come. Neither has a
 *       store, a tree or a clock.
 *   <li>{@code stored} keeps both in a side branch.
 *   <li>{@code due} finds the targets that a commit makes due, and {@code device} follows their devices from path to path.
 *   <li>{@code report} answers operators, and writes nothing.
 *   <li>{@code fleet} groups and counts the targets of all reconcilers.
 *   <li>{@code rollout} connects the targets with the planner, and {@code remedy} explains its halts.
 *   <li>{@code edit} has the steps of one transaction, and {@code ledger} commits them.
 * </ul>
 */
@NullMarked
package io.revtree.internal.workflow.reconciler;

import org.jspecify.annotations.NullMarked;
