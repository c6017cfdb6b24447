package io.revtree.service.operation;

import static io.revtree.service.access.Identity.Ceiling.READ;
import static io.revtree.service.access.Identity.Ceiling.WRITE;
import static io.revtree.service.bind.Adapter.CHANGE_LIMIT;
import static io.revtree.service.bind.Adapter.INLINE;
import static io.revtree.service.bind.Adapter.IN_BODY;
import static io.revtree.service.bind.Adapter.NO_PROTO;
import static io.revtree.service.bind.Adapter.REQUIRED;

import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.TreeService;
import io.revtree.service.bind.Bind;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.summary.Summary;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on proposals. */
public interface ProposalOperations {

    /**
     * Lists the open proposals, newest first.
     *
     * @param all whether those that have landed or were rejected come too
     * @param path selects those that change something at or below this path
     * @param status whether to find the status of each, by a trial merge for up to 100 open ones
     * @param waiting selects those of these 100 that the caller can land, or that lack an approval which the caller can give
     */
    @Served(rpc = "ListProposals", method = "GET", path = "/v1/proposals", role = READ)
    record ListProposals(boolean all, @Nullable String path, boolean status, boolean waiting)
            implements Operation<ProposalList> {
        @Override
        public ProposalList run(Context call) {
            Proposals proposals = call.tree().proposals();
            return new ProposalList(waiting ? proposals.waiting(path) : proposals.list(all, path, status));
        }
    }

    /** Some proposals, newest first. */
    record ProposalList(List<Proposal> proposals) {}

    /**
     * Asks for a branch to be merged after a review. A deadline begins when the proposal lands.
     *
     * @param branch the branch that has the change, such as {@code lab}
     * @param into the branch that shall get it; by default the served one
     * @param title the purpose of the change, such as {@code Move olt-02 to VLAN 20}
     * @param confirmWithin the deadline with which the proposal lands, from {@code 1s} to {@code 24h}
     * @param confirmWhenApplied only with a deadline: the reconciler that confirms the landing by applying it
     */
    @Served(rpc = "Propose", method = "POST", path = "/v1/proposals", role = WRITE)
    record Propose(
            @Bind(REQUIRED) String branch,
            @Nullable String into,
            @Bind(REQUIRED) String title,
            @Nullable Duration confirmWithin,
            @Nullable String confirmWhenApplied)
            implements Operation<Proposal> {
        @Override
        public Proposal run(Context call) {
            Deadline deadline = WriteOptions.deadlineOf(confirmWithin, confirmWhenApplied);
            return call.tree().proposals().propose(branch, into, title, deadline);
        }

        @Override
        public String created(Proposal opened) {
            return "/v1/proposals/" + opened.id();
        }
    }

    /**
     * Returns a proposal with its approvals and a page of its changes.
     *
     * @param offset the number of changes to skip
     * @param group the position of the group whose changes are shown
     * @param summary whether the answer has one page of the groups, for a review of up to {@value ChangeSummary#CHANGES_MAX} changes
     * @param groupOffset the number of groups to skip
     */
    @Served(rpc = "GetProposal", method = "GET", path = "/v1/proposals/{id}", role = READ)
    record GetProposal(
            @Bind(REQUIRED) long id,
            @Bind(CHANGE_LIMIT) int changes,
            int offset,
            @Bind(value = NO_PROTO, otherwise = "-1") int group,
            @Bind(NO_PROTO) boolean summary,
            @Bind(NO_PROTO) int groupOffset)
            implements Operation<SummarizedReview> {
        @Override
        public SummarizedReview run(Context call) {
            TreeService tree = call.tree();
            if (!summary && group < 0) {
                return new SummarizedReview(tree.proposals().page(id, offset, changes), null);
            }
            long needed = Math.max(ChangeSummary.CHANGES_MAX, (long) offset + changes);
            Review review = tree.proposals().review(id, (int) Math.min(needed, Integer.MAX_VALUE));
            FirstChanges all = review.change().changes();
            ChangeSummary groups = ChangeSummary.of(tree, all);
            return new SummarizedReview(
                    review.showing(group < 0 ? all.page(offset, changes) : all.showing(members(groups))),
                    summary && groups != null ? Summary.of(groups, groupOffset) : null);
        }

        /** A group is empty if it does not exist, since the change may have shrunk since the caller has read its groups. */
        private List<ConfigChange> members(@Nullable ChangeSummary all) {
            return all == null || group >= all.groups().size()
                    ? List.of()
                    : all.at(all.groups().get(group).positions().stream()
                            .skip(offset)
                            .limit(changes)
                            .toList());
        }
    }

    /**
     * A proposal with its change and its approvals.
     *
     * @param summary the groups of its changes; null unless they were asked for, and if the changes are too many
     */
    record SummarizedReview(
            @Bind(INLINE) Review review,
            @Bind(NO_PROTO) @Nullable Summary summary) {}

    /**
     * Approves the change whose id is in {@code expect}. The answer is 409 with the present change if that is not the expected one.
     *
     * @param expect the {@code change_id} that the approver has seen
     * @param reads a path that the change was tested with, such as {@code /devices}; a change there voids the approval
     */
    @Served(rpc = "ApproveProposal", method = "POST", path = "/v1/proposals/{id}/approve", role = WRITE)
    record ApproveProposal(
            @Bind(REQUIRED) long id,
            @Bind(REQUIRED) ChangeId expect,
            List<String> reads,
            @Bind(CHANGE_LIMIT) int changes)
            implements Operation<Review> {
        @Override
        public Review run(Context call) {
            return call.tree().proposals().approve(id, expect, reads, changes);
        }
    }

    /** Withdraws the caller's approval. It succeeds if there is none, and the answer is 409 if the proposal has ended. */
    @Served(rpc = "WithdrawApproval", method = "DELETE", path = "/v1/proposals/{id}/approval", role = WRITE)
    record WithdrawApproval(
            @Bind(REQUIRED) long id, @Bind(CHANGE_LIMIT) int changes) implements Operation<Review> {
        @Override
        public Review run(Context call) {
            return call.tree().proposals().withdrawApproval(id, changes);
        }
    }

    /**
     * Adds a comment to an open proposal. A caller who may not read its whole change must share the comment.
     *
     * @param expect the {@code change_id} that the comment is about. For another change, the answer is 409
     * @param shared whether all who see the proposal read it, and not only the readers of its whole change
     * @param text plain text of up to 64 KiB in UTF-8, such as {@code Not before Friday}
     */
    @Served(rpc = "CommentOnProposal", method = "POST", path = "/v1/proposals/{id}/comments", role = WRITE)
    record CommentOnProposal(
            @Bind(REQUIRED) long id,
            @Nullable ChangeId expect,
            boolean shared,
            @Bind({REQUIRED, IN_BODY}) String text) implements Operation<Review.Comment> {
        @Override
        public Review.Comment run(Context call) {
            return call.tree().proposals().comment(id, text, expect, shared);
        }
    }

    /**
     * Ends a proposal without landing it. Its proposer, an approver or an admin may do so.
     *
     * @param reason why it shall not land
     */
    @Served(rpc = "RejectProposal", method = "POST", path = "/v1/proposals/{id}/reject", role = WRITE)
    record RejectProposal(@Bind(REQUIRED) long id, @Nullable String reason) implements Operation<Proposal> {
        @Override
        public Proposal run(Context call) {
            return call.tree().proposals().reject(id, reason);
        }
    }

    /**
     * Merges a proposal. The commit has the deadline of the proposal. Landing again answers {@code unchanged}.
     *
     * @param expect the id of the only change that may land; by default any that has its approvals. For another change, the answer is 409
     *     with that change
     * @param failOn the codes of advice that refuse the landing
     */
    @Served(rpc = "LandProposal", method = "POST", path = "/v1/proposals/{id}/land", role = WRITE)
    record LandProposal(
            @Bind(REQUIRED) long id,
            @Nullable ChangeId expect,
            @Bind(CHANGE_LIMIT) int changes,
            List<String> failOn) implements Operation<Outcome> {
        @Override
        public Outcome run(Context call) {
            return call.tree().proposals().land(id, expect, AdviceCode.parse(failOn), changes);
        }

        @Override
        public @Nullable CommitId shown(Outcome outcome) {
            return outcome.commit() == null ? null : outcome.commit().id();
        }
    }
}
