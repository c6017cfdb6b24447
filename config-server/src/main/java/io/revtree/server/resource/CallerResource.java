package io.revtree.server.resource;

import io.revtree.server.Call;
import io.revtree.server.Reply;
import io.revtree.server.Sessions;
import java.util.Locale;

/** The sender of a request: {@code GET /v1/caller}. */
public final class CallerResource {

    private CallerResource() {}

    /** Answers who sends the request, what the caller may do, and which branch the tree is. */
    public static Reply caller(Call call) {
        call.parameters().refuseOthers();
        return Reply.json(out -> out.beginObject()
                .name("name")
                .value(call.caller().name())
                .name("role")
                .value(call.caller().role().name().toLowerCase(Locale.ROOT))
                .name("session")
                .value(Sessions.isInSession(call))
                .name("branch")
                .value(call.tree().branch())
                .endObject());
    }
}
