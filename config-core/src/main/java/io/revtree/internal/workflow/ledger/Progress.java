package io.revtree.internal.workflow.ledger;

import org.jspecify.annotations.Nullable;

/**
 * The state of the targets that one commit made due, by which that commit is confirmed or rolled back. Immutable.
 *
 * @param madeAnyDue whether there is such a target
 * @param isApplied whether there is one, and each has applied the commit or a later state
 * @param failedTarget one that has failed permanently instead, in a call for the commit or a later one; null for none
 * @param error the last error of that target
 */
public record Progress(
        boolean madeAnyDue,
        boolean isApplied,
        @Nullable String failedTarget,
        @Nullable String error) {

    /** The answer of a reconciler that cannot tell, which leaves the commit to its deadline. */
    static final Progress UNKNOWN = new Progress(false, false, null, null);
}
