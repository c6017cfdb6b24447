package io.revtree.server.proposal;

import io.revtree.ChangeId;
import io.revtree.Commit;
import io.revtree.UnexpectedChangeException;
import io.revtree.server.http.Call;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Problem;
import io.revtree.server.http.Reply;
import io.revtree.service.Outcome;
import io.revtree.service.Proposal;
import io.revtree.service.Review;
import io.revtree.service.json.ProposalJson;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.util.List;

/** The proposals: their list and their reviews, and propose, approve, reject and land. */
public final class ProposalsResource {

    private static final String PATH = "/v1/proposals";

    private ProposalsResource() {}

    public static Reply list(Call call) {
        boolean hasEnded = call.parameters().flag("all");
        call.parameters().refuseOthers();
        List<Proposal> all = call.tree().proposals().list(hasEnded);
        return Reply.json(out -> ProposalJson.list(out, all));
    }

    public static Reply propose(Call call) {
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

    public static Reply review(Call call) {
        int changesMax = call.parameters().changesMax();
        call.parameters().refuseOthers();
        return reply(call, call.tree().proposals().review(id(call), changesMax));
    }

    public static Reply approve(Call call) {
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

    public static Reply reject(Call call) {
        JsonBody.refuse(call);
        String reason = call.parameters().text("reason");
        call.parameters().refuseOthers();
        return reply(call.tree().proposals().reject(id(call), reason));
    }

    public static Reply land(Call call) {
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

    private static long id(Call call) {
        String id = call.path().substring(PATH.length() + 1).split("/", 2)[0];
        if (!id.matches("\\d{1,18}")) {
            throw HttpFault.badRequest("the id of a proposal is a whole number; GET " + PATH + " lists them");
        }
        return Long.parseLong(id);
    }

    private static Reply reply(Proposal proposal) {
        return Reply.json(out -> ProposalJson.proposal(out, proposal));
    }

    private static Reply reply(Call call, Review review) {
        return Reply.json(out -> ProposalJson.review(out, review, call.json()));
    }
}
