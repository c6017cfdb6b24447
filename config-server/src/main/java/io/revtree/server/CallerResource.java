package io.revtree.server;

import io.revtree.TransactionId;
import java.util.Locale;

/** The sender of a request: {@code GET /v1/caller}. */
final class CallerResource {

    private CallerResource() {}

    /** Answers who sends the request, what the caller may do, and which branch the tree is. */
    static Reply caller(ServedTree tree, Call call) {
        call.parameters().refuseOthers();
        return Reply.json(out -> out.beginObject()
                .name("name")
                .value(call.caller().name())
                .name("role")
                .value(call.caller().role().name().toLowerCase(Locale.ROOT))
                .name("session")
                .value(Sessions.isInSession(call))
                .name("branch")
                .value(tree.root().name())
                .endObject());
    }

    static Reply transaction(ServedTree tree, Call call) {
        call.parameters().refuseOthers();
        String id = call.path().substring(call.path().lastIndexOf('/') + 1);
        boolean hasLanded = tree.root().landed(TransactionId.parse(id));
        return Reply.json(
                out -> out.beginObject().name("committed").value(hasLanded).endObject());
    }
}
