/**
 * The transactions on the records of reconcilers: comparisons, calls and roll-outs. Start at {@code LedgerEdit}. This package calls no
 * device and starts no thread; {@code config-reconciler} does, and is the only other module that may use it.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.ledger;

import org.jspecify.annotations.NullMarked;
