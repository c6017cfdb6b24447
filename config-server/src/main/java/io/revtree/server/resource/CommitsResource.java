package io.revtree.server.resource;

import io.revtree.json.JsonPart;
import io.revtree.server.http.Call;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.service.request.Write;
import io.revtree.service.value.NodeValues;
import java.util.Map;
import java.util.Objects;

/** The requests for a commit: of several edits, or made from other commits. */
public final class CommitsResource {

    private CommitsResource() {}

    /** Makes one commit of the edits in the body. */
    public static Reply commit(Call call) {
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of("$.edits", Write.EDITS_MAX));
        body.refuseOthers("message", "base", "require", "edits", "decisions");
        WriteCall write = new WriteCall(call).deciding(body);
        Write.Edits edits = new JsonEdits(call.tree().codecFor(call.head()), call.head()).read(body);
        Preconditions.refuse(call, "give base, the commit that was read, and require for places that must not change");
        return write.reply(edits, (outcome, reply) -> reply.with(201));
    }

    public static Reply merge(Call call) {
        return merging(call).reply(new Write.Merge(revision(call)));
    }

    public static Reply revert(Call call) {
        return merging(call).reply(new Write.Revert(revision(call)));
    }

    public static Reply cherryPick(Call call) {
        return merging(call).reply(new Write.CherryPick(revision(call)));
    }

    /** Takes back the newest change of {@code path}, or of its value {@code field}, that is not undone yet. */
    public static Reply undo(Call call) {
        String path = Objects.requireNonNullElse(call.parameters().text("path"), "/");
        String field = call.parameters().text("field");
        return merging(call).reply(new Write.Undo(path, field == null ? null : NodeValues.path(field)));
    }

    /** Returns {@code path} to its state in {@code rev}. */
    public static Reply restore(Call call) {
        WriteCall write = deciding(call);
        Preconditions.refuse(call, "give base, the commit that was read; it does for path what require does");
        String revision = revision(call);
        return write.reply(new Write.Restore(
                call.parameters().required("path"), revision, call.parameters().text("base")));
    }

    private static String revision(Call call) {
        return call.parameters().required("rev");
    }

    private static WriteCall merging(Call call) {
        WriteCall write = deciding(call);
        Preconditions.refuse(
                call, "changes by others are merged, or are conflicts; POST /v1/commits has base and require");
        return write;
    }

    private static WriteCall deciding(Call call) {
        JsonPart body = JsonBody.readIfJson(call);
        if (body != null) {
            body.refuseOthers("message", "decisions");
        }
        return new WriteCall(call).deciding(body);
    }
}
