/**
 * The ledgers of an open tree in its store: their registration, their transactions, and the requests of operators. Start at {@code Ledger}.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.ledger;

import org.jspecify.annotations.NullMarked;
