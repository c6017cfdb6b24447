package io.revtree.server.resource;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.MergeConflictException;
import io.revtree.Schema;
import io.revtree.internal.fault.NotAContainerException;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Preconditions;
import io.revtree.server.http.Reply;
import io.revtree.server.http.TreeUrl;
import io.revtree.service.Outcome;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Condition;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.SingleFile;
import io.revtree.service.value.SourceMap;
import io.revtree.store.StoreException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The writes to nodes and containers: {@code /v1/tree/PATH}. {@link TreeRead} has the reads. */
public final class TreeResource {

    private static final String PATCH_TYPE = "application/merge-patch+json";

    private TreeResource() {}

    /** Returns the path in the tree, from the URL's path as it was sent, or else from the parameter {@code path}. */
    static String path(HttpCall call) {
        String inUrl = call.path().substring(TreeUrl.PREFIX.length());
        String parameter = call.parameters().text("path");
        if (parameter == null) {
            return inUrl.isEmpty() ? "/" : inUrl;
        }
        if (inUrl.length() > 1) {
            throw HttpFault.badRequest("the path is given both in the URL and in the parameter path; give one of them");
        }
        return parameter;
    }

    /** Returns the value inside the node that the parameter {@code field} names; null for the whole node. */
    static @Nullable FieldPath field(HttpCall call) {
        String field = call.parameters().text("field");
        return field == null ? null : NodeValues.path(field);
    }

    /** Replaces the own fields of a node, or with {@code depth=all} everything below it too; or creates the node. */
    public static Reply put(HttpCall call) {
        String path = path(call);
        FieldPath field = field(call);
        if (field != null) {
            return writeValue(call, path, field, JsonBody.value(call));
        }
        int depth = call.parameters().depth();
        if (depth > 0) {
            throw HttpFault.badRequest(
                    "PUT replaces either the node's own fields, or with depth=all its whole subtree; it takes no other depth");
        }
        SourceMap body = body(call, path, false);
        return write(call, new Edit.Put(path, body.nodes().get(0), depth < 0), depth < 0, body);
    }

    public static Reply patch(HttpCall call) {
        String path = path(call);
        return write(call, new Edit.Update(path, new Patch.Merge(JsonBody.read(call, PATCH_TYPE, Map.of()))), false);
    }

    public static Reply add(HttpCall call) {
        String path = path(call);
        FieldPath list = field(call);
        if (list != null) {
            return writeValue(call, path, list.with(new FieldPath.Append()), JsonBody.value(call));
        }
        SourceMap body = body(call, path, true);
        return write(call, new Edit.Add(path, body.nodes().get(0), false), true, body);
    }

    public static Reply remove(HttpCall call) {
        String path = path(call);
        JsonBody.refuse(call);
        FieldPath field = field(call);
        return field == null ? write(call, new Edit.Remove(path), true) : writeValue(call, path, field, null);
    }

    /** Sets or removes one value of a node. */
    private static Reply writeValue(HttpCall call, String path, FieldPath field, @Nullable JsonSource value) {
        return write(call, new Edit.Update(path, new Patch.Value(field, value)), false);
    }

    private static SourceMap body(HttpCall call, String path, boolean inContainer) {
        TypedPath place = call.head().place(path);
        if (place.isContainer() != inContainer) {
            throw new NotAContainerException(
                    path,
                    inContainer ? "is a node; POST adds to a container" : "is a container; POST adds a child to it");
        }
        JsonSource body = JsonBody.value(call);
        boolean isFile = !inContainer && FileForm.hasPlainSpelling(place.type().getFile());
        Schema schema = call.head().schema();
        JsonSource text = isFile ? SingleFile.asNode(body, schema, place.path()) : body;
        Message node = call.tree().codecFor(call.head()).read(text, place.type());
        return new SourceMap.Source("the body", text, schema).of(place.path(), inContainer, node);
    }

    /**
     * Makes an edit under the conditions in the request's headers, and on the commit {@code base} if that is given. A new node is answered with 201 and its place.
     *
     * @param isWhole whether the edit concerns everything below its place
     */
    private static Reply write(HttpCall call, Edit edit, boolean isWhole, SourceMap... body) {
        List<Condition> conditions = Preconditions.of(call).onPlace(edit.path(), isWhole);
        boolean isAdded = edit instanceof Edit.Add;
        ConfigPath place = call.head().place(edit.path()).path();
        try {
            Write edits =
                    new Write.Edits(List.of(edit), conditions, call.parameters().text("base"));
            return new WriteCall(call).deciding(null).readFrom(List.of(body)).reply(edits, (outcome, reply) -> {
                ConfigPath created;
                try {
                    created = edit instanceof Edit.Remove ? null : created(outcome, place, isAdded);
                } catch (ConfigException | StoreException e) { // the commit has landed, and must not appear to fail
                    created = null;
                }
                if (created == null) {
                    return isAdded ? reply.with(201) : reply;
                }
                return reply.with(201).with("Location", call.link(TreeUrl.of(created)));
            });
        } catch (MergeConflictException e) {
            throw conditions.isEmpty() ? e : RequestException.conditionFailed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the path of a new node; null if there is none, or the outcome does not show it.
     *
     * @param place the path of the node, or of the container that it was added to
     */
    private static @Nullable ConfigPath created(Outcome outcome, ConfigPath place, boolean isAdded) {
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
