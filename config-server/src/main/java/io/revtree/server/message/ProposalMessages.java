package io.revtree.server.message;

import com.google.protobuf.Duration;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.status.Deadline;
import io.revtree.v1.TreeProtos;
import java.util.Objects;

/** Translation of proposals into the messages of {@code revtree/v1/tree.proto}. */
public final class ProposalMessages {

    private ProposalMessages() {}

    public static TreeProtos.ProposalInfo proposal(Proposal proposal) {
        TreeProtos.ProposalInfo.Builder info = TreeProtos.ProposalInfo.newBuilder()
                .setId(proposal.id())
                .setTitle(proposal.title())
                .setBranch(proposal.branch())
                .setInto(proposal.into())
                .setProposer(proposal.proposer())
                .setTime(TreeMessages.time(proposal.time()))
                .setState(proposal.state().name())
                .setStatus(Objects.toString(proposal.status(), ""))
                .setEndedBy(Objects.toString(proposal.endedBy(), ""))
                .setReason(Objects.toString(proposal.reason(), ""))
                .setCommit(Objects.toString(proposal.commit(), ""));
        Deadline deadline = proposal.deadline();
        if (deadline != null) {
            info.setConfirmWithin(
                            Duration.newBuilder().setSeconds(deadline.within().toSeconds()))
                    .setConfirmWhenApplied(Objects.toString(deadline.reconciler(), ""));
        }
        return info.build();
    }

    public static TreeProtos.Review review(Review review) {
        return TreeProtos.Review.newBuilder()
                .setProposal(proposal(review.proposal()))
                .setHead(Objects.toString(review.head(), ""))
                .setMergeBase(Objects.toString(review.mergeBase(), ""))
                .setChange(TreeMessages.result(review.change()))
                .setHasHidden(review.hasHidden())
                .addAllApprovals(review.approvals().stream()
                        .map(ProposalMessages::approval)
                        .toList())
                .setApprovalsMissing(review.approvalsMissing())
                .setWhyNotApprove(Objects.toString(review.whyNotApprove(), ""))
                .setWhyNotLand(Objects.toString(review.whyNotLand(), ""))
                .setMayReject(review.mayReject())
                .addAllCommits(
                        review.commits().stream().map(TreeMessages::commit).toList())
                .setCommitCount(review.commitCount())
                .build();
    }

    private static TreeProtos.Approval approval(Review.Approval approval) {
        return TreeProtos.Approval.newBuilder()
                .setApprover(approval.approver())
                .setTime(TreeMessages.time(approval.time()))
                .setChangeId(approval.change().toString())
                .setWhyVoid(Objects.toString(approval.whyVoid(), ""))
                .build();
    }
}
