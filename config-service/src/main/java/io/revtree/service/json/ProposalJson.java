package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.Commit;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.request.TimeText;
import io.revtree.status.Deadline;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writer of the JSON of proposals. It writes no member that is null. */
public final class ProposalJson {

    private ProposalJson() {}

    /**
     * Writes a proposal as an object.
     *
     * @param out the writer
     * @param proposal the proposal
     * @throws IOException if the writer fails
     */
    public static void proposal(JsonWriter out, Proposal proposal) throws IOException {
        out.beginObject();
        out.name("id").value(proposal.id());
        text(out, "title", proposal.title());
        text(out, "branch", proposal.branch());
        text(out, "into", proposal.into());
        text(out, "proposer", proposal.proposer());
        text(out, "time", proposal.time());
        Deadline deadline = proposal.deadline();
        if (deadline != null) {
            text(out, "confirm_within", TimeText.of(deadline.within()));
            text(out, "confirm_when_applied", deadline.reconciler());
        }
        text(out, "state", proposal.state().name().toLowerCase(Locale.ROOT));
        Proposal.Status status = proposal.status();
        text(out, "status", status == null ? null : status.name().toLowerCase(Locale.ROOT));
        text(out, "ended_by", proposal.endedBy());
        text(out, "reason", proposal.reason());
        text(out, "commit", proposal.commit());
        out.endObject();
    }

    /**
     * Writes an object with proposals as its member {@code proposals}.
     *
     * @param out the writer
     * @param all the proposals
     * @throws IOException if the writer fails
     */
    public static void list(JsonWriter out, List<Proposal> all) throws IOException {
        out.beginObject().name("proposals").beginArray();
        for (Proposal proposal : all) {
            proposal(out, proposal);
        }
        out.endArray().endObject();
    }

    /**
     * Writes a review as an object.
     *
     * @param out the writer
     * @param review the review
     * @param json the writer of its change
     * @throws IOException if the writer fails
     */
    public static void review(JsonWriter out, Review review, TreeJson json) throws IOException {
        reviewMembers(out.beginObject(), review, json);
        out.endObject();
    }

    /** Writes the members of a review into an open object. */
    public static void reviewMembers(JsonWriter out, Review review, TreeJson json) throws IOException {
        proposal(out.name("proposal"), review.proposal());
        text(out, "head", review.head());
        text(out, "merge_base", review.mergeBase());
        json.outcomeMembers(out.name("change").beginObject(), review.change());
        out.endObject();
        out.name("has_hidden").value(review.hasHidden());
        out.name("approvals").beginArray();
        for (Review.Approval approval : review.approvals()) {
            out.beginObject();
            text(out, "approver", approval.approver());
            text(out, "time", approval.time());
            text(out, "change_id", approval.change());
            text(out, "why_void", approval.whyVoid());
            out.endObject();
        }
        out.endArray();
        out.name("approvals_missing").value(review.approvalsMissing());
        text(out, "why_not_approve", review.whyNotApprove());
        text(out, "why_not_land", review.whyNotLand());
        out.name("may_reject").value(review.mayReject());
        out.name("commit_count").value(review.commitCount());
        out.name("commits").beginArray();
        for (Commit commit : review.commits()) {
            TreeJson.commit(out, commit);
        }
        out.endArray();
    }

    private static void text(JsonWriter out, String name, @Nullable Object value) throws IOException {
        if (value != null) {
            out.name(name).value(value.toString());
        }
    }
}
