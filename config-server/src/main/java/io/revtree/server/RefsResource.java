package io.revtree.server;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigRoot;
import io.revtree.RevisionNotFoundException;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Tags or branches: {@code GET} of all, {@code GET}, {@code PUT} and {@code DELETE} of one by its name. The entity tag of
 * one is the id of its commit.
 */
final class RefsResource {

    static final String TAGS = "/v1/tags";
    static final String BRANCHES = "/v1/branches";

    private final String prefix;
    private final Refs refs;
    private final ConfigRoot root;

    private RefsResource(String prefix, Refs refs, ConfigRoot root) {
        this.prefix = prefix;
        this.refs = refs;
        this.root = root;
    }

    static RefsResource tags(ConfigRoot root) {
        return new RefsResource(TAGS, new Refs.Tags(root), root);
    }

    static RefsResource branches(ConfigRoot root) {
        return new RefsResource(BRANCHES, new Refs.Branches(root), root);
    }

    Reply reply(Call call) {
        String name = name(call);
        if (name.isEmpty()) {
            if (!call.method().matches("GET|HEAD")) {
                throw HttpFault.notAllowed(call.method(), "GET");
            }
            call.parameters().refuseOthers();
            SortedMap<String, Commit> all = all();
            return Reply.json(out -> {
                out.beginObject();
                for (var ref : all.entrySet()) {
                    out.name(ref.getKey());
                    TreeJson.commit(out, ref.getValue());
                }
                out.endObject();
            });
        }
        switch (call.method()) {
            case "GET", "HEAD" -> {
                call.parameters().refuseOthers();
                Commit commit = commit(name);
                return Preconditions.isKnown(call, commit.id().toString())
                        ? tagged(Reply.empty(304), commit)
                        : reply(commit);
            }
            case "PUT" -> {
                JsonBody.refuse(call);
                return reply(set(call, name));
            }
            case "DELETE" -> {
                JsonBody.refuse(call);
                call.parameters().refuseOthers();
                delete(call, name);
                return Reply.empty(204);
            }
            default -> throw HttpFault.notAllowed(call.method(), "GET, PUT, DELETE");
        }
    }

    private static Reply reply(Commit commit) {
        return tagged(Reply.json(out -> TreeJson.commit(out, commit)), commit);
    }

    private static Reply tagged(Reply reply, Commit commit) {
        return reply.with("ETag", "\"" + commit.id() + "\"");
    }

    SortedMap<String, Commit> all() {
        return refs.all();
    }

    /** Lets a name stand for the revision in the parameter {@code at}. Returns its commit. */
    Commit set(Call call, String name) {
        String at = call.parameters().text("at");
        call.parameters().refuseOthers();
        String revision = at == null ? root.name() : at;
        Preconditions conditions = Preconditions.of(call);
        if (conditions.isEmpty()) {
            refs.set(name, revision);
        } else if (!refs.compareAndSet(name, expected(name, conditions), revision)) {
            throw changed(name);
        }
        return commit(name);
    }

    void delete(Call call, String name) {
        Preconditions conditions = Preconditions.of(call);
        if (conditions.isEmpty()) {
            refs.delete(name);
            return;
        }
        CommitId expected = expected(name, conditions);
        if (expected == null) {
            throw missing(name);
        }
        if (!refs.compareAndDelete(name, expected)) {
            throw changed(name);
        }
    }

    /**
     * Returns the commit that a name stands for, and must stand for until it is written; null if there is none.
     *
     * @throws HttpFault if that does not fulfil the conditions
     */
    private @Nullable CommitId expected(String name, Preconditions conditions) {
        Commit commit = all().get(name);
        if (commit != null && conditions.onlyCreates()) {
            throw Preconditions.failed("'" + name + "' exists already");
        }
        EntityTags match = conditions.match();
        if (match != null && (commit == null || !match.include(commit.id().toString()))) {
            boolean isForeign = !match.isAny() && match.tags().stream().noneMatch(tag -> tag.matches("[0-9a-f]{64}"));
            throw isForeign ? match.foreign("'" + name + "'") : changed(name);
        }
        return commit == null ? null : commit.id();
    }

    private static HttpFault changed(String name) {
        return Preconditions.failed("'" + name + "' has changed or does not exist any more; read it again");
    }

    private Commit commit(String name) {
        Commit commit = all().get(name);
        if (commit == null) {
            throw missing(name);
        }
        return commit;
    }

    private RevisionNotFoundException missing(String name) {
        return new RevisionNotFoundException("there is no '" + name + "' here; GET " + prefix + " lists all");
    }

    /** Returns the name from the URL's path, or from the parameter {@code name} for one with slashes. */
    private String name(Call call) {
        String inUrl = call.nameBelow(prefix);
        String parameter = call.parameters().text("name");
        if (parameter != null && !inUrl.isEmpty() && !inUrl.equals(parameter)) {
            throw HttpFault.badRequest("the URL has one name, and the parameter name another; give one of them");
        }
        return parameter == null ? inUrl : parameter;
    }
}
