package io.revtree.server.resource;

import io.revtree.Commit;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.service.FolderOutcome;
import io.revtree.service.bind.RecordType;
import io.revtree.service.json.FolderJson;
import io.revtree.service.operation.FolderAnswer;
import io.revtree.service.request.Write;
import io.revtree.service.value.NodeValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The requests for a commit: of several edits, of a folder, or made from other commits. */
public final class CommitsResource {

    private CommitsResource() {}

    /** Makes one commit of the edits in the body. */
    public static Reply commit(HttpCall call) {
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of("$.edits", Write.EDITS_MAX));
        body.refuseOthers("message", "base", "require", "edits", "decisions", "input");
        WriteCall write = new WriteCall(call).deciding(body);
        JsonEdits reader = new JsonEdits(call.tree().codecFor(call.head()), call.head());
        Write edits = reader.read(body);
        Preconditions.refuse(call, "give base, the commit that was read, and require for places that must not change");
        return write.readFrom(reader.sources()).reply(edits, (outcome, reply) -> reply.with(201));
    }

    public static Reply merge(HttpCall call) {
        return merging(call).reply(new Write.Merge(revision(call)));
    }

    public static Reply revert(HttpCall call) {
        WriteCall write = merging(call);
        List<String> revisions = call.parameters().all("rev");
        if (revisions.isEmpty() || revisions.contains("")) {
            throw HttpFault.badRequest("the parameter rev is missing");
        }
        return write.reply(new Write.Revert(revisions));
    }

    public static Reply cherryPick(HttpCall call) {
        return merging(call).reply(new Write.CherryPick(revision(call)));
    }

    /** Undoes the newest change of {@code path}, or of its value {@code field}, that is not undone yet. */
    public static Reply undo(HttpCall call) {
        String path = Objects.requireNonNullElse(call.parameters().text("path"), "/");
        String field = call.parameters().text("field");
        return merging(call).reply(new Write.Undo(path, field == null ? null : NodeValues.path(field)));
    }

    /** Returns {@code path} to its state in {@code rev}. */
    public static Reply restore(HttpCall call) {
        WriteCall write = deciding(call);
        Preconditions.refuse(call, "give base, the commit that was read; the write then checks path as require would");
        String revision = revision(call);
        return write.reply(new Write.Restore(
                call.parameters().required("path"), revision, call.parameters().text("base")));
    }

    /** Answers with the plan of a folder. It shows nothing that a reader cannot read. */
    public static Reply plan(HttpCall call) {
        return applying(call, new WriteCall(call).previewing(), true);
    }

    /** Makes one commit of the files of a folder. */
    public static Reply apply(HttpCall call) {
        return applying(call, new WriteCall(call), false);
    }

    private static Reply applying(HttpCall call, WriteCall write, boolean isPlan) {
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of());
        body.refuseOthers(
                "name", "patterns", "exported", "exported_patterns", "files", "message", "decisions", "input");
        Preconditions.refuse(call, "give expect, the change_id of the plan");
        ApplyOptions how = RecordType.create(ApplyOptions.class, call.parameters()::value);
        Folder folder = FolderJson.read(body, call.tree().codecFor(call.head()), call.head());
        return write.deciding(body)
                .readFrom(FolderJson.sources(body, folder, call.head().schema()))
                .answer((head, options) -> {
                    FolderOutcome applied = isPlan
                            ? head.plan(folder, how, options, compared -> {})
                            : head.apply(folder, how, options, compared -> {});
                    Reply reply =
                            Reply.json(out -> call.json().value(out, FolderAnswer.of(applied, options.changesMax())));
                    Commit commit = applied.outcome().commit();
                    return commit == null ? reply : reply.showing(commit);
                });
    }

    private static String revision(HttpCall call) {
        return call.parameters().required("rev");
    }

    private static WriteCall merging(HttpCall call) {
        WriteCall write = deciding(call);
        Preconditions.refuse(
                call, "changes by others are merged, or are conflicts; POST /v1/commits has base and require");
        return write;
    }

    private static WriteCall deciding(HttpCall call) {
        JsonPart body = JsonBody.readIfJson(call);
        if (body != null) {
            body.refuseOthers("message", "decisions", "input");
        }
        return new WriteCall(call).deciding(body);
    }
}
