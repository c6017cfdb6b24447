package io.revtree.server.proposal;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.UnexpectedChangeException;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Problem;
import io.revtree.server.http.Reply;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.TreeService;
import io.revtree.service.json.ProposalJson;
import io.revtree.service.json.SummaryJson;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.summary.TargetChanges;
import io.revtree.status.Deadline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The proposals: their list and their reviews, and propose, approve, reject and land. */
public final class ProposalsResource {

    private static final String PATH = "/v1/proposals";

    private ProposalsResource() {}

    public static Reply list(HttpCall call) {
        boolean hasEnded = call.parameters().flag("all");
        String path = call.parameters().text("path");
        boolean hasStatus = call.parameters().flag("status");
        call.parameters().refuseOthers();
        List<Proposal> all = call.tree().proposals().list(hasEnded, path, hasStatus);
        return Reply.json(out -> ProposalJson.list(out, all));
    }

    public static Reply propose(HttpCall call) {
        JsonBody.refuse(call);
        Parameters parameters = call.parameters();
        String branch = parameters.required("branch");
        String into = parameters.text("into");
        String title = parameters.required("title");
        Deadline deadline =
                WriteOptions.deadlineOf(parameters.duration("confirm_within"), parameters.text("confirm_when_applied"));
        parameters.refuseOthers();
        Proposal opened = call.tree().proposals().propose(branch, into, title, deadline);
        return reply(opened).with(201).with("Location", call.link(PATH + "/" + opened.id()));
    }

    /** Answers with a review, which has one page of all changes or of one group, and on request one page of the groups. */
    public static Reply review(HttpCall call) {
        Parameters parameters = call.parameters();
        int changesMax = parameters.changesMax();
        int offset = parameters.number("offset", 0, 0, Integer.MAX_VALUE);
        int group = parameters.number("group", -1, 0, Integer.MAX_VALUE);
        boolean isSummarized = parameters.flag("summary");
        int groupOffset = parameters.number("group_offset", 0, 0, Integer.MAX_VALUE);
        parameters.refuseOthers();
        TreeService tree = call.tree();
        if (!isSummarized && group < 0) {
            return reply(call, tree.proposals().page(id(call), offset, changesMax));
        }
        long needed = Math.max(ChangeSummary.CHANGES_MAX, (long) offset + changesMax);
        Review review = tree.proposals().review(id(call), (int) Math.min(needed, Integer.MAX_VALUE));
        FirstChanges all = review.change().changes();
        ChangeSummary summary = ChangeSummary.of(tree, all);
        FirstChanges shown =
                group < 0 ? all.page(offset, changesMax) : all.showing(members(summary, group, offset, changesMax));
        SummaryJson overview = isSummarized && summary != null
                ? new SummaryJson(summary, TargetChanges.of(tree, review), groupOffset)
                : null;
        return Reply.object(out -> {
            ProposalJson.reviewMembers(out, review.showing(shown), call.json());
            if (overview != null) {
                overview.write(out, call.json());
            }
        });
    }

    /** A group is empty if it does not exist, since the change may have shrunk since the caller has read its groups. */
    private static List<ConfigChange> members(@Nullable ChangeSummary summary, int group, int offset, int max) {
        return summary == null || group >= summary.groups().size()
                ? List.of()
                : summary.at(summary.groups().get(group).positions().stream()
                        .skip(offset)
                        .limit(max)
                        .toList());
    }

    public static Reply approve(HttpCall call) {
        JsonBody.refuse(call);
        int changesMax = call.parameters().changesMax();
        String expected = call.parameters().required("expect");
        call.parameters().refuseOthers();
        try {
            return reply(call, call.tree().proposals().approve(id(call), ChangeId.parse(expected), changesMax));
        } catch (UnexpectedChangeException e) {
            return Problem.of(e, call.json(), changesMax);
        }
    }

    public static Reply reject(HttpCall call) {
        JsonBody.refuse(call);
        String reason = call.parameters().text("reason");
        call.parameters().refuseOthers();
        return reply(call.tree().proposals().reject(id(call), reason));
    }

    public static Reply land(HttpCall call) {
        JsonBody.refuse(call);
        int changesMax = call.parameters().changesMax();
        String expected = call.parameters().text("expect");
        call.parameters().refuseOthers();
        try {
            Outcome outcome = call.tree()
                    .proposals()
                    .land(id(call), expected == null ? null : ChangeId.parse(expected), changesMax);
            Reply reply = Reply.object(out -> call.json().outcomeMembers(out, outcome));
            Commit commit = outcome.commit();
            return commit == null ? reply : reply.showing(commit);
        } catch (UnexpectedChangeException e) {
            return Problem.of(e, call.json(), changesMax);
        }
    }

    private static long id(HttpCall call) {
        String id = call.path().substring(PATH.length() + 1).split("/", 2)[0];
        if (!id.matches("\\d{1,18}")) {
            throw HttpFault.badRequest("the id of a proposal is a whole number; GET " + PATH + " lists them");
        }
        return Long.parseLong(id);
    }

    private static Reply reply(Proposal proposal) {
        return Reply.json(out -> ProposalJson.proposal(out, proposal));
    }

    private static Reply reply(HttpCall call, Review review) {
        return Reply.json(out -> ProposalJson.review(out, review, call.json()));
    }
}
