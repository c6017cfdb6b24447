package io.revtree.server.resource;

import io.revtree.Commit;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.json.JsonPart;
import io.revtree.server.http.Call;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.service.FolderOutcome;
import io.revtree.service.json.FolderJson;
import io.revtree.service.json.TreeJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests that merge the files of a folder into a branch, or that plan it. */
final class FolderResource {

    private FolderResource() {}

    /** Answers with the dry run of {@link #apply}. It shows nothing that a reader cannot read. */
    static Reply plan(Call call) {
        return reply(call, new WriteCall(call).previewing());
    }

    /** Makes one commit of the files in the body. */
    static Reply apply(Call call) {
        return reply(call, new WriteCall(call));
    }

    private static Reply reply(Call call, WriteCall write) {
        JsonPart body = JsonBody.read(call, Reply.JSON, Map.of());
        body.refuseOthers("name", "patterns", "exported", "files", "message", "decisions");
        Preconditions.refuse(call, "give expect, the change_id of the plan");
        Parameters parameters = call.parameters();
        ApplyOptions how = new ApplyOptions(
                parameters.flag("prune"),
                parameters.flag("exact"),
                parameters.flag("allow_empty"),
                sequence(parameters.text("planned_at")));
        Folder folder = FolderJson.read(body, call.tree().codecFor(call.head()), call.head());
        return write.deciding(body).answer((head, options) -> {
            FolderOutcome applied = head.apply(folder, how, options, compared -> {});
            Reply reply = Reply.object(out -> {
                TreeJson json = call.json();
                json.outcomeMembers(out, applied.outcome());
                FolderJson.reportMembers(out, applied.report(), json, options.changesMax());
            });
            Commit commit = applied.outcome().commit();
            return commit == null ? reply : reply.showing(commit);
        });
    }

    private static long sequence(@Nullable String text) {
        if (text != null && !text.matches("\\d{1,18}")) {
            throw HttpFault.badRequest("planned_at is the sequence of a commit; give a whole number");
        }
        return text == null ? -1 : Long.parseLong(text);
    }
}
