/** The two sides that decide which targets of a reconciler are due: its {@code LedgerRecords}, and the {@code CommitState} of each commit, with the
 * digests of targets and reads. See docs/format.md, chapter 9. */
@NullMarked
package io.revtree.internal.workflow.reconciler.due;

import org.jspecify.annotations.NullMarked;
