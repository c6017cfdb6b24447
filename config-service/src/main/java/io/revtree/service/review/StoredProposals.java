package io.revtree.service.review;

import io.revtree.ChangeId;
import io.revtree.CommitId;
import io.revtree.proposal.ProposalProtos.Approval;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.proposal.ProposalRecords;
import io.revtree.service.Review;
import io.revtree.service.request.RequestException;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The conversions between the stored record of a proposal and the types of the service, and the refusals that its state causes. */
final class StoredProposals {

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
