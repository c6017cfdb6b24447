package io.revtree.service.client;

import io.revtree.ChangeId;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.operation.ProposalOperations.ApproveProposal;
import io.revtree.service.operation.ProposalOperations.CommentOnProposal;
import io.revtree.service.operation.ProposalOperations.GetProposal;
import io.revtree.service.operation.ProposalOperations.LandProposal;
import io.revtree.service.operation.ProposalOperations.ListProposals;
import io.revtree.service.operation.ProposalOperations.Propose;
import io.revtree.service.operation.ProposalOperations.RejectProposal;
import io.revtree.service.operation.ProposalOperations.WithdrawApproval;
import io.revtree.service.request.AdviceCode;
import io.revtree.status.Deadline;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The proposals of a server's tree. The caller is the token's owner. Thread-safe. */
record RemoteProposals(Connection connection) implements Proposals {

    @Override
    public Proposal propose(String branch, @Nullable String into, String title, @Nullable Deadline deadline) {
        return connection.call(
                deadline == null
                        ? new Propose(branch, into, title, null, null)
                        : new Propose(branch, into, title, deadline.within(), deadline.reconciler()));
    }

    @Override
    public List<Proposal> list(boolean hasEnded, @Nullable String path, boolean hasStatus) {
        return connection
                .call(new ListProposals(hasEnded, path, hasStatus, false))
                .proposals();
    }

    @Override
    public List<Proposal> waiting(@Nullable String path) {
        return connection.call(new ListProposals(false, path, false, true)).proposals();
    }

    @Override
    public Review review(long id, int changesMax) {
        return shortened(
                connection
                        .call(new GetProposal(id, changesMax, 0, -1, false, 0))
                        .review(),
                changesMax);
    }

    @Override
    public Review approve(long id, ChangeId expect, List<String> reads, int changesMax) {
        int asked = Answers.changesToAsk(expect, changesMax);
        return shortened(connection.call(new ApproveProposal(id, expect, reads, asked)), changesMax);
    }

    @Override
    public Review withdrawApproval(long id, int changesMax) {
        return connection.call(new WithdrawApproval(id, changesMax));
    }

    @Override
    public Review.Comment comment(long id, String text, @Nullable ChangeId expect, boolean isShared) {
        return connection.call(new CommentOnProposal(id, expect, isShared, Review.Comment.checked(text)));
    }

    @Override
    public Proposal reject(long id, @Nullable String reason) {
        return connection.call(new RejectProposal(id, reason));
    }

    @Override
    public Outcome land(long id, @Nullable ChangeId expect, Set<AdviceCode> failOn, int changesMax) {
        int asked = Answers.changesToAsk(expect, changesMax);
        return Answers.shortened(
                connection.call(new LandProposal(id, expect, asked, AdviceCode.names(failOn))), changesMax);
    }

    private static Review shortened(Review review, int changesMax) {
        return review.showing(Answers.shortened(review.change(), changesMax).changes());
    }
}
