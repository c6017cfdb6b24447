package io.revtree.server.proposal;

import static io.revtree.server.message.RequestFields.optional;
import static io.revtree.server.message.RequestFields.required;

import io.revtree.ChangeId;
import io.revtree.server.message.ProposalMessages;
import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import io.revtree.service.request.RequestException;
import io.revtree.v1.TreeProtos.ApproveProposalRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.GetProposalRequest;
import io.revtree.v1.TreeProtos.LandProposalRequest;
import io.revtree.v1.TreeProtos.ListProposalsRequest;
import io.revtree.v1.TreeProtos.ListProposalsResponse;
import io.revtree.v1.TreeProtos.ProposalInfo;
import io.revtree.v1.TreeProtos.ProposeRequest;
import io.revtree.v1.TreeProtos.RejectProposalRequest;
import io.revtree.v1.TreeProtos.Review;

/** Translations of the gRPC methods about proposals. */
public final class ProposalCalls {

    private ProposalCalls() {}

    public static ListProposalsResponse list(TreeService tree, ListProposalsRequest request) {
        return ListProposalsResponse.newBuilder()
                .addAllProposals(
                        tree
                                .proposals()
                                .list(request.getAll(), optional(request.getPath()), request.getStatus())
                                .stream()
                                .map(ProposalMessages::proposal)
                                .toList())
                .build();
    }

    public static ProposalInfo propose(TreeService tree, ProposeRequest request) {
        return ProposalMessages.proposal(tree.proposals()
                .propose(
                        required("branch", request.getBranch()),
                        optional(request.getInto()),
                        required("title", request.getTitle()),
                        RequestFields.deadline(
                                request.hasConfirmWithin(),
                                request.getConfirmWithin(),
                                request.getConfirmWhenApplied())));
    }

    public static Review review(TreeService tree, GetProposalRequest request) {
        if (request.getOffset() < 0) {
            throw RequestException.malformed("the field offset is negative; give the number of changes to skip");
        }
        return ProposalMessages.review(
                tree.proposals().page(id(request.getId()), request.getOffset(), FirstChanges.STANDARD_MAX));
    }

    public static Review approve(TreeService tree, ApproveProposalRequest request) {
        ChangeId expected = ChangeId.parse(required("expect", request.getExpect()));
        return ProposalMessages.review(
                tree.proposals().approve(id(request.getId()), expected, FirstChanges.STANDARD_MAX));
    }

    public static ProposalInfo reject(TreeService tree, RejectProposalRequest request) {
        return ProposalMessages.proposal(tree.proposals().reject(id(request.getId()), optional(request.getReason())));
    }

    public static CommitResult land(TreeService tree, LandProposalRequest request) {
        ChangeId expected = request.getExpect().isEmpty() ? null : ChangeId.parse(request.getExpect());
        return TreeMessages.result(tree.proposals().land(id(request.getId()), expected, FirstChanges.STANDARD_MAX));
    }

    private static long id(long id) {
        if (id < 1) {
            throw RequestException.malformed("the field id is missing or negative; ListProposals has the ids");
        }
        return id;
    }
}
