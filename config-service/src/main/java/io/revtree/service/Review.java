package io.revtree.service;

import static io.revtree.service.bind.Adapter.OMIT_EMPTY;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.internal.workflow.proposal.ProposalComments;
import io.revtree.service.bind.Bind;
import io.revtree.service.request.RequestException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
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
 * @param approvalsMissing the greatest number of further approvals that one path needs, with the required ones
 * @param whyNotApprove the reason for which the caller cannot approve now; null if it can
 * @param whyNotLand the reason for which the caller cannot land it now; null if it can
 * @param mayReject whether the caller can reject it now
 * @param commits the commits that its merge brings, newest first: at most 100, with the oldest one
 * @param commitCount the number of all these commits
 * @param waiting the protected paths that lack approvals, in up to 100 groups, and last one group for all hidden ones
 * @param comments the comments that the caller may read, oldest first
 * @param mayComment whether the caller can add one now that is not shared
 * @param mayCommentShared whether the caller can add a shared one now
 * @param hiddenComments the number of the comments that the caller may not read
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
        @Bind(after = "may_reject") int commitCount,
        @Bind(OMIT_EMPTY) List<WaitingPaths> waiting,
        @Bind(OMIT_EMPTY) List<Comment> comments,
        boolean mayComment,
        boolean mayCommentShared,
        int hiddenComments) {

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
                commitCount,
                waiting,
                comments,
                mayComment,
                mayCommentShared,
                hiddenComments);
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

    /**
     * Changed protected paths that wait for the same approvals.
     *
     * @param paths the first five; empty for paths that the caller may not read
     * @param count the number of all; 0 for hidden paths
     * @param approvalsMissing the number of further approvers that each path needs; for hidden paths, with the required ones
     * @param approvers up to ten of those who can give these approvals, as the access file names them; empty if they are unknown
     * @param required the required approvers who have not approved
     * @param obstacle the reason for which one of the required approvers cannot approve this proposal; null if none is known
     */
    public record WaitingPaths(
            List<String> paths,
            int count,
            int approvalsMissing,
            List<String> approvers,
            List<String> required,
            @Nullable String obstacle) {
        /** Returns the group as a sentence for people. */
        public String sentence() {
            List<String> needs = new ArrayList<>(required);
            if (approvalsMissing > 0) {
                needs.add(approvalsMissing
                        + (approvalsMissing == 1 ? " approval" : " approvals")
                        + (approvers.isEmpty() ? "" : " from " + String.join(" or ", approvers)));
            }
            return (paths.isEmpty() ? "hidden paths" : String.join(", ", paths))
                    + (count > paths.size() ? " and " + (count - paths.size()) + " more" : "")
                    + (count == 1 ? " waits for " : " wait for ")
                    + String.join(" and ", needs)
                    + (obstacle == null ? "" : " (" + obstacle + ")");
        }
    }

    /**
     * A remark on a proposal.
     *
     * @param author who wrote it
     * @param time when it was written
     * @param change the id that the change had then; null if it had none, as with conflicts
     * @param isOutdated whether the proposal has another change by now
     * @param text plain text without markup
     * @param isShared whether all who see the proposal read it, and not only the readers of its whole change
     */
    public record Comment(
            String author,
            Instant time,
            @Bind(name = "change_id") @Nullable ChangeId change,
            boolean isOutdated,
            String text,
            boolean isShared) {
        /** The greatest length of a text in UTF-8. */
        public static final int BYTES_MAX = ProposalComments.TEXT_BYTES_MAX;

        /** Returns a text, unless no comment can have it. */
        public static String checked(String text) {
            if (text.length() > BYTES_MAX || text.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
                throw tooLong();
            } else if (text.isBlank()) {
                throw RequestException.unfit("the comment is empty; give it a text");
            } else if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
                throw RequestException.unfit("the comment has half of a surrogate pair; cut it between characters");
            }
            return text;
        }

        /** Returns the refusal of a text over the limit. */
        public static RequestException tooLong() {
            return RequestException.unfit(
                    "the comment has more than " + BYTES_MAX + " bytes (64 KiB) in UTF-8; shorten it, or split it");
        }
    }
}
