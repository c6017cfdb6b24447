/**
 * The steps of one transaction on a ledger: the comparison with the head, and the recording of calls, drift and the reports of agents. Start at
 * {@code LedgerEdit}. This package calls no device and starts no thread; {@code config-reconciler} does.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.edit;

import org.jspecify.annotations.NullMarked;
