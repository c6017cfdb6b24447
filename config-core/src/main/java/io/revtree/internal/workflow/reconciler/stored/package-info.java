/**
 * The stored form of a ledger, which docs/format.md specifies in chapter 9. Only this package builds the generated messages. Start at
 * {@code LedgerRecords}, which names the owner of each table and of each field of the header.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.stored;

import org.jspecify.annotations.NullMarked;
