package io.revtree.internal.workflow.reconciler.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of the targets that one commit made due, by which that commit is confirmed or rolled back. Immutable.
 *
 * @param madeAnyDue whether there is such a target
 * @param isApplied whether there is one, and each has applied the commit or a later state
 * @param failedTarget one that has failed permanently instead, in a call for the commit or a later one; null for none
 * @param error the last error of that target
 * @param isHalted whether that target has halted a roll-out instead, whose reason the error is
 * @param stragglers the first targets that lack the commit and are absent or failing. If it is applied, they are excused
 */
public record Progress(
        boolean madeAnyDue,
        boolean isApplied,
        @Nullable String failedTarget,
        @Nullable String error,
        boolean isHalted,
        List<String> stragglers) {

    /** The answer of a reconciler that cannot tell, which leaves the commit to its deadline. */
    public static final Progress UNKNOWN = new Progress(false, false, null, null);

    public Progress(boolean madeAnyDue, boolean isApplied, @Nullable String failedTarget, @Nullable String error) {
        this(madeAnyDue, isApplied, failedTarget, error, false, List.of());
    }

    /** Returns this progress for a commit that still waits for something. */
    Progress unapplied() {
        return new Progress(madeAnyDue, false, failedTarget, error, isHalted, stragglers);
    }
}
