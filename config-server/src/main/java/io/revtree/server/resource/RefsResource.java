package io.revtree.server.resource;

import io.revtree.Commit;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.RevisionNotFoundException;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.service.json.TreeJson;
import io.revtree.service.request.RefKind;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/** The tags or the branches. The entity tag of one is the id of its commit. */
public enum RefsResource {
    TAGS("/v1/tags", RefKind.TAG),
    BRANCHES("/v1/branches", RefKind.BRANCH);

    private final String prefix;
    private final RefKind kind;

    RefsResource(String prefix, RefKind kind) {
        this.prefix = prefix;
        this.kind = kind;
    }

    /** Answers with the commit of a name, or without a name with all that {@code begins} and {@code limit} leave. */
    public Reply get(HttpCall call) {
        String name = name(call);
        if (name.isEmpty()) {
            return list(call);
        }
        call.parameters().refuseOthers();
        Commit commit = call.tree().ref(kind, name);
        if (commit == null) {
            throw new RevisionNotFoundException("there is no '" + name + "' here; GET " + prefix + " lists all");
        }
        String tag = commit.id().toString();
        return Preconditions.isKnown(call, tag) ? Reply.empty(304).tagged(tag) : reply(commit);
    }

    private Reply list(HttpCall call) {
        String begins = Objects.requireNonNullElse(call.parameters().text("begins"), "");
        int limit = call.parameters().number("limit", Integer.MAX_VALUE, 1, Integer.MAX_VALUE);
        call.parameters().refuseOthers();
        SortedMap<String, Commit> found = call.tree().refs(kind, begins, limit);
        return Reply.json(out -> TreeJson.PLAIN.value(out, found));
    }

    /** Lets a name stand for the revision {@code at}. */
    public Reply set(HttpCall call) {
        String name = nameOfWrite(call);
        String revision = call.parameters().text("at");
        call.parameters().refuseOthers();
        return reply(
                call.tree().setRef(kind, name, revision, Preconditions.of(call).onRef()));
    }

    public Reply delete(HttpCall call) {
        String name = nameOfWrite(call);
        call.parameters().refuseOthers();
        call.tree().deleteRef(kind, name, Preconditions.of(call).onRef());
        return Reply.empty(204);
    }

    /** Answers with the deleted branches that can be brought back. */
    public static Reply deleted(HttpCall call) {
        call.parameters().refuseOthers();
        List<DeletedBranch> all = call.tree().deletedBranches();
        return Reply.object(out -> TreeJson.PLAIN.member(out, "items", all));
    }

    private static Reply reply(Commit commit) {
        return Reply.json(out -> TreeJson.PLAIN.value(out, commit))
                .tagged(commit.id().toString());
    }

    private String nameOfWrite(HttpCall call) {
        String name = name(call);
        if (name.isEmpty() && call.parameters().text("name") == null) {
            throw HttpFault.notAllowed(call.method(), "GET");
        }
        JsonBody.refuse(call);
        return name;
    }

    /** Returns the name from the URL's path, or from the parameter {@code name} for one with slashes. */
    private String name(HttpCall call) {
        String inUrl = call.nameBelow(prefix);
        String parameter = call.parameters().text("name");
        if (parameter != null && !inUrl.isEmpty() && !inUrl.equals(parameter)) {
            throw HttpFault.badRequest("the URL has one name, and the parameter name another; give one of them");
        }
        return parameter == null ? inUrl : parameter;
    }
}
