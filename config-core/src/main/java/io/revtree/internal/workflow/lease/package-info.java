/** Leases, which give one process a job for a time. Safety never rests on one: records change by transactions. */
@NullMarked
package io.revtree.internal.workflow.lease;

import org.jspecify.annotations.NullMarked;
