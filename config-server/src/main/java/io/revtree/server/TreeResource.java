package io.revtree.server;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.NotAContainerException;
import io.revtree.PageRequest;
import io.revtree.server.TreeJson.PathType;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The nodes and containers of the tree: {@code /v1/tree/PATH}. */
final class TreeResource {

    private final ServedTree tree;
    private final Committer committer;

    TreeResource(ServedTree tree, Committer committer) {
        this.tree = tree;
        this.committer = committer;
    }

    Reply reply(Call call) {
        String path = place(call);
        return switch (call.method()) {
            case "GET", "HEAD" -> get(call, path);
            case "PUT" -> put(call, path);
            case "PATCH" -> patch(call, path);
            case "POST" -> add(call, path);
            case "DELETE" -> remove(call, path);
            default -> throw HttpFault.notAllowed(call.method(), "GET, PUT, PATCH, POST, DELETE");
        };
    }

    /** Returns the path in the tree, from the URL's path as it was sent, or else from the parameter {@code path}. */
    private static String place(Call call) {
        String inUrl = call.path().substring(TreeUrl.PREFIX.length());
        String parameter = call.parameters().text("path");
        if (parameter == null) {
            return inUrl.isEmpty() ? "/" : inUrl;
        }
        if (inUrl.length() > 1) {
            throw HttpFault.badRequest("the path stands in the URL and in the parameter path; give one of them");
        }
        return parameter;
    }

    // Reads

    private Reply get(Call call, String path) {
        ConfigSnapshot state = tree.state(call);
        int depth = call.parameters().depth();
        TreeJson json = tree.json();
        ConfigPath place = state.canonicalPath(path);
        boolean isContainer = TreeJson.type(state, path).isContainer();
        int limit = isContainer ? call.parameters().limit() : 0;
        String after = isContainer ? call.parameters().text("after") : null;
        String begins = isContainer ? call.parameters().text("begins") : null;
        call.parameters().refuseOthers();

        String commit = state.commit().id().toString();
        ContentTag tag = new ContentTag(depth, state.revision(path, depth));
        Reply reply;
        if (Preconditions.isKnown(call, tag.toString())) {
            reply = Reply.empty(304);
        } else if (isContainer) {
            reply = list(call, state, place, depth, new PageRequest(after, limit, begins == null ? "" : begins));
        } else {
            Message node = state.get(path, depth);
            reply = Reply.text(Reply.JSON, json.codec().pretty(node) + "\n");
        }
        return reply.with("ETag", tag.header()).with("Revtree-Commit", commit);
    }

    private Reply list(Call call, ConfigSnapshot state, ConfigPath container, int depth, PageRequest page) {
        TreeJson json = tree.json();
        ContainerPage shown = ContainerPage.read(state, container, page);
        return Reply.json(out -> {
            out.beginObject();
            out.name("items").beginArray();
            for (String key : shown.keys()) {
                out.beginObject();
                out.name("key").value(key);
                out.name("value");
                json.node(out, state.get(container.with(key).toString(), depth));
                out.endObject();
            }
            out.endArray();
            if (!shown.isLast()) {
                String url = call.link(TreeUrl.of(container));
                out.name("next")
                        .value(url + (url.contains("?") ? "&" : "?") + "at="
                                + state.commit().id() + "&after="
                                + TreeUrl.parameter(shown.last()) + "&limit=" + page.limit()
                                + (depth == 0 ? "" : "&depth=" + (depth < 0 ? "all" : depth))
                                + (page.beginning().isEmpty() ? "" : "&begins=" + TreeUrl.parameter(page.beginning())));
            }
            out.endObject();
        });
    }

    // Writes

    private Reply put(Call call, String path) {
        boolean whole = depthOfWrite(call);
        Put put = new Put(path, message(call, path, false), whole);
        return write(call, path, put.depth(), transaction -> {
            put.requireReplaced(transaction);
            put.apply(transaction);
        });
    }

    private Reply patch(Call call, String path) {
        return write(call, path, 0, new Patch(path, JsonBody.read(call, Patch.TYPE, Map.of()), tree.json())::apply);
    }

    private Reply add(Call call, String path) {
        Message message = message(call, path, true);
        return write(call, path, -1, transaction -> transaction.add(path, message));
    }

    private Reply remove(Call call, String path) {
        JsonBody.refuse(call);
        return write(call, path, -1, transaction -> transaction.remove(path));
    }

    /** Returns whether everything below the node is replaced too. */
    private static boolean depthOfWrite(Call call) {
        int depth = call.parameters().depth();
        if (depth > 0) {
            throw HttpFault.badRequest(
                    "PUT replaces own fields, or all below with depth=all; there is nothing between");
        }
        return depth < 0;
    }

    private Message message(Call call, String path, boolean inContainer) {
        TreeJson json = tree.json();
        PathType type = TreeJson.type(tree.newest(call), path);
        if (type.isContainer() != inContainer) {
            throw new NotAContainerException(
                    path,
                    inContainer ? "is a node; POST adds to a container" : "is a container; POST adds a child to it");
        }
        return json.codec().read(JsonBody.read(call, Reply.JSON, Map.of()), type.type());
    }

    /**
     * Makes an edit under the conditions in the request's headers.
     *
     * @param levels the levels of children that the edit replaces or removes; -1 for all
     */
    private Reply write(Call call, String path, int levels, Consumer<ConfigTransaction> edit) {
        Preconditions conditions = Preconditions.of(call);
        EntityTags match = conditions.match();
        if (conditions.isEmpty()) {
            return reply(call, path, committer.edit(call, edit));
        }
        try {
            return reply(call, path, committer.edit(call, transaction -> {
                if (conditions.onlyCreates()) {
                    ContentTag.requireAbsent(transaction, path);
                }
                if (match != null) {
                    ContentTag.require(transaction, match, path, levels);
                }
                edit.accept(transaction);
            }));
        } catch (MergeConflictException e) {
            throw new HttpFault(412, FaultKind.CONFLICT, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the response to a write: 201 with the place of a new node, otherwise 200. The commit has landed, so nothing
     * is read from the store, which could fail.
     */
    private Reply reply(Call call, String path, CommitOutcome outcome) {
        Reply reply = outcome.reply(tree.json());
        if (outcome.commit() == null) {
            return reply;
        }
        boolean isAdded = call.method().equals("POST");
        ConfigPath created = created(outcome, tree.newest(call).canonicalPath(path), isAdded);
        if (created == null) {
            return isAdded ? reply.with(201) : reply;
        }
        return reply.with(201).with("Location", call.link(TreeUrl.of(created)));
    }

    /**
     * Returns the path of a new node; null if there is none, or the changes could not be read.
     *
     * @param place the path of the node, or of the container that it was added to
     */
    private static @Nullable ConfigPath created(CommitOutcome outcome, ConfigPath place, boolean isAdded) {
        for (ConfigChange change : outcome.changes().shown()) {
            ConfigPath path = ConfigPath.parse(change.path());
            if (change.kind() == ChangeKind.ADD && (isAdded ? path.above() : path).equals(place)) {
                return path;
            }
            Message owner = change.after();
            if (change.kind() == ChangeKind.LIST && isAdded && path.equals(place) && owner != null) {
                // A container without keys has new children at its end.
                FieldDescriptor list = owner.getDescriptorForType()
                        .findFieldByName(change.changedFieldPaths().get(0));
                return place.key(owner.getRepeatedFieldCount(list) - 1);
            }
        }
        return null;
    }
}
