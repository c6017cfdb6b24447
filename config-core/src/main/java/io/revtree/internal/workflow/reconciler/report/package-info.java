/**
 * The answers from the records of a reconciler, which write nothing: status, reach, and the conditions for commits. Start at
 * {@code LedgerReport}.
 */
@NullMarked
package io.revtree.internal.workflow.reconciler.report;

import org.jspecify.annotations.NullMarked;
