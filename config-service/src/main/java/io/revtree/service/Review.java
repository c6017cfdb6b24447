package io.revtree.service;

import static io.revtree.service.bind.Adapter.ADDED;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.service.bind.Bind;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A proposal with all that a reviewer needs, as it is now. Immutable.
 *
 * @param proposal the proposal
 * @param head the newest commit of its branch; null if that is gone
 * @param mergeBase the commit from which that branch differs by the change; null if it is unknown
 * @param change the dry run of its merge: changes, conflicts, violations and change id. For a landed one, the changes of its commit
 * @param hasHidden whether the change has parts that the caller may not read, which are left out
 * @param approvals all approvals, oldest first
 * @param approvalsMissing the number of further approvals that the change needs
 * @param whyNotApprove the reason for which the caller cannot approve now; null if it can
 * @param whyNotLand the reason for which the caller cannot land it now; null if it can
 * @param mayReject whether the caller can reject it now
 * @param commits the commits that its merge brings, newest first: at most 100, with the oldest one
 * @param commitCount the number of all these commits
 */
public record Review(
        Proposal proposal,
        @Nullable CommitId head,
        @Nullable CommitId mergeBase,
        Outcome change,
        boolean hasHidden,
        List<Approval> approvals,
        int approvalsMissing,
        @Nullable String whyNotApprove,
        @Nullable String whyNotLand,
        boolean mayReject,
        List<Commit> commits,
        @Bind(value = ADDED, after = "may_reject") int commitCount) {

    /** Returns this review with another selection of its changes. */
    public Review showing(FirstChanges some) {
        return new Review(
                proposal,
                head,
                mergeBase,
                change.showing(some),
                hasHidden,
                approvals,
                approvalsMissing,
                whyNotApprove,
                whyNotLand,
                mayReject,
                commits,
                commitCount);
    }

    /**
     * The consent of one approver to one change.
     *
     * @param approver who gave it
     * @param time when it was given
     * @param change the id of the change that the approver saw
     * @param whyVoid the reason for which it does not count now; null if it counts
     */
    public record Approval(
            String approver,
            Instant time,
            @Bind(name = "change_id") ChangeId change,
            @Nullable String whyVoid) {}
}
