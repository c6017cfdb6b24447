package io.revtree.server.resource;

import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Reply;
import io.revtree.service.json.DeadlineJson;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The commits that wait for a confirmation: their list and their states, and confirm, extend and rollback. */
final class DeadlinesResource {

    private DeadlinesResource() {}

    static Reply list(HttpCall call) {
        call.parameters().refuseOthers();
        List<DeadlineStatus> all = call.tree().confirmations().unconfirmed();
        Set<DeadlineStatus> decidable =
                all.stream().filter(call.admission().mayDecide()).collect(Collectors.toSet());
        List<DeadlineStatus> takenBack = call.tree().confirmations().takenBack();
        return Reply.object(out -> {
            out.name("items").beginArray();
            for (DeadlineStatus status : all) {
                DeadlineJson.members(out.beginObject(), status);
                out.name("may_decide").value(decidable.contains(status)).endObject();
            }
            DeadlineJson.array(out.endArray().name("taken_back"), takenBack);
        });
    }

    static Reply status(HttpCall call) {
        return reply(call.tree().confirmations().status(revision(call)));
    }

    static Reply confirm(HttpCall call) {
        JsonBody.refuse(call);
        return reply(call.tree().confirmations().confirm(revision(call)));
    }

    static Reply extend(HttpCall call) {
        JsonBody.refuse(call);
        Duration more = call.parameters().duration("by");
        String revision = revision(call);
        if (more == null) {
            throw HttpFault.badRequest("the parameter by is missing; give the time to add, such as 10m");
        }
        return reply(call.tree().confirmations().extend(revision, more));
    }

    static Reply rollback(HttpCall call) {
        JsonBody.refuse(call);
        return reply(call.tree().confirmations().rollback(revision(call)));
    }

    /** Returns the parameter {@code rev}, and refuses those that were not read before it. */
    private static @Nullable String revision(HttpCall call) {
        String revision = call.parameters().text("rev");
        call.parameters().refuseOthers();
        if (revision != null && revision.isEmpty()) {
            // An unset variable of a script must not decide another commit.
            throw HttpFault.badRequest(
                    "the parameter rev is empty; name a commit, or leave it out for your only waiting one");
        }
        return revision;
    }

    private static Reply reply(DeadlineStatus status) {
        return Reply.json(out -> DeadlineJson.status(out, status));
    }
}
