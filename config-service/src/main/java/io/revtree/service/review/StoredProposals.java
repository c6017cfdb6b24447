package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalProtos.InputAdvice;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.Review;
import io.revtree.service.access.Permit;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.RequestException;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The conversions between the stored record of a proposal and the types of the service, and the refusals that its state causes. */
final class StoredProposals {

    private static final int ADVICE_MAX = 20;

    /** The advice that only the request shows. Everybody who reads the whole change gets it, so its texts must name no other node. */
    private static final Set<AdviceCode> OF_REQUEST = Set.of(
            AdviceCode.REMOVES_NODES,
            AdviceCode.EMPTIES_NODE,
            AdviceCode.KEEPS_DRIFT,
            AdviceCode.IGNORES_INHERITED,
            AdviceCode.PLAIN_HISTORY,
            AdviceCode.MIGRATION_STEP);

    /** The advice that only the request shows, and whose texts can name nodes outside the change: layers and their values, or files. */
    private static final Set<AdviceCode> OF_OTHER_NODES =
            Set.of(AdviceCode.EMPTY_LIST, AdviceCode.HIDES_INHERITED, AdviceCode.KEEPS_NODES, AdviceCode.ALTERS_VALUE);

    private StoredProposals() {}

    /** Returns the refusal of a request that needs an open proposal. */
    static RequestException alreadyEnded(Entry entry) {
        return conflict("proposal " + entry.getId() + " was "
                + (entry.getState() == Entry.State.LANDED ? "landed" : "rejected") + " by " + entry.getEndedBy()
                + "; a further change needs a new proposal");
    }

    static RequestException conflict(String message) {
        return new RequestException(RequestException.Reason.PROPOSAL_CONFLICT, message);
    }

    /** Returns the part of a write's advice that its proposal stores. */
    static List<InputAdvice> kept(List<Advice> advice) {
        return advice.stream()
                .filter(each ->
                        each.isAnyOf(AdviceCode.OF_READERS) || each.isAnyOf(OF_REQUEST) || each.isAnyOf(OF_OTHER_NODES))
                .limit(ADVICE_MAX)
                .map(each -> InputAdvice.newBuilder()
                        .setCode(each.code())
                        .setPlace(each.place())
                        .setText(each.text())
                        .build())
                .toList();
    }

    /** Returns the stored advice for a caller who reads the whole change. */
    static List<Advice> advice(Entry entry, Permit permit) {
        return entry.getAdviceList().stream()
                .map(each -> new Advice(each.getCode(), each.getPlace(), each.getText(), null))
                .filter(each -> permit.readsAll() || !each.isAnyOf(OF_OTHER_NODES))
                .toList();
    }

    static Review.Approval approval(Approval given, @Nullable String whyVoid) {
        return new Review.Approval(
                given.getApprover(),
                instant(given.getTime()),
                ChangeId.parse(ProposalRecords.changeOf(given)),
                whyVoid);
    }

    static @Nullable Deadline deadline(Entry entry) {
        return entry.getWithin() == 0
                ? null
                : new Deadline(
                        Duration.of(entry.getWithin(), ChronoUnit.MICROS),
                        entry.getReconciler().isEmpty() ? null : entry.getReconciler());
    }

    static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    static @Nullable CommitId commitId(String recorded) {
        return recorded.isEmpty() ? null : CommitId.parse(recorded);
    }

    /** Returns an id as a record has it. */
    static String text(@Nullable CommitId id) {
        return id == null ? "" : id.toString();
    }
}
