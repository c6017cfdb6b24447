package io.revtree.service.client;

import com.google.gson.JsonObject;
import io.revtree.ChangeId;
import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Proposals;
import io.revtree.service.Review;
import io.revtree.service.json.ProposalJson;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.TimeText;
import io.revtree.status.Deadline;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The proposals of a server's tree, read from the JSON of {@link ProposalJson}. The caller is the token's owner. Thread-safe. */
record RemoteProposals(Connection connection, Answers answers) implements Proposals {

    private static final String ROUTE = "/v1/proposals";

    @Override
    public Proposal propose(String branch, @Nullable String into, String title, @Nullable Deadline deadline) {
        ApiRequest request = new ApiRequest("POST", ROUTE)
                .with("branch", branch)
                .with("into", into)
                .with("title", title);
        return connection.json(RemoteConfirmations.with(request, deadline), RemoteProposals::read);
    }

    @Override
    public List<Proposal> list(boolean hasEnded, @Nullable String path, boolean hasStatus) {
        try {
            return connection.json(
                    ApiRequest.get(ROUTE)
                            .flag("all", hasEnded)
                            .with("path", path)
                            .flag("status", hasStatus),
                    answer -> Answers.list(answer, "proposals", RemoteProposals::read));
        } catch (ConfigException e) {
            if (!hasStatus || RequestException.kindOf(e) != FaultKind.INVALID) {
                throw e;
            }
            return list(hasEnded, path, false); // a server of release 0.3 refuses the parameter
        }
    }

    @Override
    public Review review(long id, int changesMax) {
        return connection.json(
                ApiRequest.get(ROUTE + "/" + id).with("changes", changesMax), answer -> review(answer, changesMax));
    }

    @Override
    public Review approve(long id, ChangeId expect, int changesMax) {
        return connection.json(
                expecting(post(id, "approve"), expect, changesMax), answer -> review(answer, changesMax));
    }

    @Override
    public Proposal reject(long id, @Nullable String reason) {
        return connection.json(post(id, "reject").with("reason", reason), RemoteProposals::read);
    }

    @Override
    public Outcome land(long id, @Nullable ChangeId expect, int changesMax) {
        return connection.json(
                expecting(post(id, "land"), expect, changesMax), answer -> answers.outcome(answer, changesMax));
    }

    private static ApiRequest post(long id, String verb) {
        return new ApiRequest("POST", ROUTE + "/" + id + "/" + verb);
    }

    private static ApiRequest expecting(ApiRequest request, @Nullable ChangeId expect, int changesMax) {
        // The refusal of an unexpected change has all that the proposal would change.
        return request.with("expect", expect).with("changes", expect == null ? changesMax : Integer.MAX_VALUE);
    }

    private Review review(JsonObject review, int changesMax) {
        return new Review(
                read(Answers.member(review, "proposal").getAsJsonObject()),
                Answers.commitIdOrNull(review, "head"),
                Answers.commitIdOrNull(review, "merge_base"),
                answers.outcome(Answers.member(review, "change").getAsJsonObject(), changesMax),
                Answers.member(review, "has_hidden").getAsBoolean(),
                Answers.list(review, "approvals", RemoteProposals::approval),
                (int) Answers.number(review, "approvals_missing"),
                Answers.textOrNull(review, "why_not_approve"),
                Answers.textOrNull(review, "why_not_land"),
                Answers.member(review, "may_reject").getAsBoolean(),
                Answers.list(review, "commits", Answers::commit),
                review.has("commit_count") ? (int) Answers.number(review, "commit_count") : 0);
    }

    private static Review.Approval approval(JsonObject approval) {
        return new Review.Approval(
                Answers.text(approval, "approver"),
                Instant.parse(Answers.text(approval, "time")),
                ChangeId.parse(Answers.text(approval, "change_id")),
                Answers.textOrNull(approval, "why_void"));
    }

    static Proposal read(JsonObject proposal) {
        String within = Answers.textOrNull(proposal, "confirm_within");
        return new Proposal(
                Answers.number(proposal, "id"),
                Answers.text(proposal, "title"),
                Answers.text(proposal, "branch"),
                Answers.text(proposal, "into"),
                Answers.text(proposal, "proposer"),
                Instant.parse(Answers.text(proposal, "time")),
                within == null
                        ? null
                        : new Deadline(TimeText.duration(within), Answers.textOrNull(proposal, "confirm_when_applied")),
                Proposal.State.valueOf(Answers.text(proposal, "state").toUpperCase(Locale.ROOT)),
                Answers.textOrNull(proposal, "ended_by"),
                Answers.textOrNull(proposal, "reason"),
                Answers.commitIdOrNull(proposal, "commit"),
                Stream.of(Proposal.Status.values())
                        .filter(each -> each.name().equalsIgnoreCase(Answers.textOrNull(proposal, "status")))
                        .findAny()
                        .orElse(null));
    }
}
