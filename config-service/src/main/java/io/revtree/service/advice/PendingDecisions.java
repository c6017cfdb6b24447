package io.revtree.service.advice;

import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeService;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import java.util.stream.Stream;

/** The advice about open proposals and unconfirmed commits that a write gets involved with. */
final class PendingDecisions {

    private PendingDecisions() {}

    static Stream<Advice> reviews(AdvisedWrite write) {
        List<Long> proposals = write.hasChange() ? write.proposalsOfOthers() : List.of();
        return proposals.isEmpty()
                ? Stream.empty()
                : proposals.stream()
                        .map(
                                id -> AdviceCode.BRANCH_IN_REVIEW.at(
                                        write.branch(),
                                        "somebody else has proposed branch '" + write.branch() + "' in proposal " + id
                                                + ", and a further change voids its approvals; use a branch of your own for other work"));
    }

    /** The rollback of a waiting commit changes only its own branch. */
    static Stream<Advice> mergedCommits(AdvisedWrite write) {
        String merged = write.intent().merged();
        if (merged == null || !write.hasChange()) {
            return Stream.empty();
        }
        TreeService service = write.service();
        return service.confirmations().unconfirmed().stream()
                .filter(waiting -> waiting.state() != DeadlineStatus.State.CONFIRMING
                        && !waiting.branch().equals(write.branch()))
                .filter(waiting ->
                        service.divergence(waiting.commit().toString(), merged).isMerged()
                                && !service.divergence(
                                                waiting.commit().toString(),
                                                write.before().commit().id().toString())
                                        .isMerged())
                .map(waiting -> AdviceCode.MERGES_UNCONFIRMED.at(
                        waiting.commit().toString(),
                        "this merge brings commit " + Bridge.shortId(waiting.commit())
                                + ", which waits for a confirmation on "
                                + waiting.branch() + "; if it is rolled back there, " + write.branch()
                                + " keeps its changes, so confirm it first"));
    }

    static Stream<Advice> reliance(AdvisedWrite write) {
        return write.outcome().reliesOn().stream().map(Advice::relyingOn);
    }
}
