package io.revtree.server.grpc;

import static io.revtree.server.message.RequestFields.optional;
import static io.revtree.server.message.RequestFields.required;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.PageRequest;
import io.revtree.Reference;
import io.revtree.TransactionId;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.server.message.LeafMessages;
import io.revtree.server.message.RecordMessages;
import io.revtree.server.message.RequestFields;
import io.revtree.server.message.TreeMessages;
import io.revtree.service.Comparison;
import io.revtree.service.FirstChanges;
import io.revtree.service.NodeReader;
import io.revtree.service.Page;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.Unrevealed;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.LogArguments;
import io.revtree.service.request.RefKind;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.NodeValues;
import io.revtree.v1.TreeProtos;
import io.revtree.v1.TreeProtos.BlameRequest;
import io.revtree.v1.TreeProtos.BlameResponse;
import io.revtree.v1.TreeProtos.CheckRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.GetSchemaRequest;
import io.revtree.v1.TreeProtos.GetSchemaResponse;
import io.revtree.v1.TreeProtos.GetTransactionRequest;
import io.revtree.v1.TreeProtos.GetTransactionResponse;
import io.revtree.v1.TreeProtos.Item;
import io.revtree.v1.TreeProtos.ListReferencesRequest;
import io.revtree.v1.TreeProtos.ListRefsRequest;
import io.revtree.v1.TreeProtos.ListRefsResponse;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.ListResponse;
import io.revtree.v1.TreeProtos.LogRequest;
import io.revtree.v1.TreeProtos.LogResponse;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.ShowRequest;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

/** Translations of the methods that read. */
final class Reads {

    private Reads() {}

    static Node get(TreeService tree, GetRequest request) {
        TreeState state = tree.at(optional(request.getAt()));
        String path = required("path", request.getPath());
        int depth = RequestFields.depth(request.getDepth());
        Unrevealed unrevealed = new Unrevealed();
        NodeReader reader = request.getReveal() ? state.revealing(unrevealed) : state;
        Node.Builder node = Node.newBuilder();
        if (request.getField().isEmpty()) {
            node.setValue(Any.pack(reader.get(path, depth)));
        } else if (depth != 0) {
            throw RequestException.malformed("field selects a single value, so depth has no effect; leave depth unset");
        } else {
            NestedValue value = reader.get(path, NodeValues.path(request.getField()));
            node.setJson(value.json());
            if (value.value() instanceof Message message) {
                node.setValue(Any.pack(message));
            }
        }
        if (unrevealed.count() > 0) {
            node.setUnrevealed(TreeMessages.unrevealed(unrevealed));
        }
        return node.setEtag(request.getReveal() ? "" : state.tag(path, depth).toString())
                .setCommit(state.commit().id().toString())
                .build();
    }

    static ListResponse list(TreeService tree, ListRequest request) {
        TreeState state = tree.at(optional(request.getAt()));
        ConfigPath container = state.place(required("path", request.getPath())).path();
        int depth = RequestFields.depth(request.getDepth());
        // An empty field is an unset one, so the empty key travels as the path of its child, which no key can be.
        String emptyKey = container.with("").toString();
        String after = request.getAfter().equals(emptyKey) ? "" : optional(request.getAfter());
        Page<String> page = state.keys(
                container.toString(),
                new PageRequest(after, RequestFields.limit(request.getLimit()), request.getBegins()));
        String commit = state.commit().id().toString();
        ListResponse.Builder response = ListResponse.newBuilder().setCommit(commit);
        Unrevealed unrevealed = new Unrevealed();
        NodeReader reader = request.getReveal() ? state.revealing(unrevealed) : state;
        Page.Room room = new Page.Room();
        for (String key : page.items()) {
            if (room.isFull()) {
                page = new Page<>(page.items().subList(0, response.getItemsCount()), key);
                break;
            }
            Message child = reader.item(container.with(key).toString(), depth);
            response.addItems(Item.newBuilder().setKey(key).setValue(Any.pack(child)));
            room.add(child);
        }
        if (unrevealed.count() > 0) {
            response.setUnrevealed(TreeMessages.unrevealed(unrevealed));
        }
        if (!page.isLast()) {
            response.setNext(
                    request.toBuilder().setAt(commit).setAfter(page.last().isEmpty() ? emptyKey : page.last()));
        }
        return response.build();
    }

    static void check(TreeService tree, CheckRequest request, Consumer<Message> out) {
        tree.at(optional(request.getAt())).checkRules(violation -> out.accept(TreeMessages.violation(violation)));
    }

    static void references(TreeService tree, ListReferencesRequest request, Consumer<Message> out) {
        TreeState state = tree.at(optional(request.getAt()));
        String path = required("path", request.getPath());
        Consumer<Reference> send =
                reference -> out.accept(RecordMessages.filled(TreeProtos.Reference.newBuilder(), reference)
                        .build());
        if (request.getOutgoing()) {
            state.referencesFrom(path).forEach(send);
        } else {
            state.referencesTo(path, Integer.MAX_VALUE, send);
        }
    }

    static LogResponse log(TreeService tree, LogRequest request) {
        int limit = RequestFields.limit(request.getLimit());
        TreeState state = tree.at(optional(request.getAt()));
        LogQuery query = new LogArguments(
                        optional(request.getPath()),
                        request.getAuthorsList(),
                        optional(request.getSince()),
                        optional(request.getUntil()))
                .query(Instant.now())
                .withMessage(optional(request.getMessage()));
        LogPage page = state.log(query, limit);
        LogResponse.Builder response = LogResponse.newBuilder();
        page.commits()
                .forEach(commit -> response.addCommits(
                        TreeMessages.origin(commit, query.path() != null && state.isInexact(commit, true))));
        Commit next = page.next();
        if (next != null) {
            // Ages become instants, so all pages cover the same period.
            response.setNext(request.toBuilder()
                    .setAt(next.id().toString())
                    .setSince(Objects.toString(query.since(), ""))
                    .setUntil(Objects.toString(query.until(), "")));
        }
        return response.build();
    }

    static CommitResult show(TreeService tree, ShowRequest request) {
        Commit commit = tree.at(required("rev", request.getRev())).commit();
        FirstChanges changes = tree.changes(commit, FirstChanges.STANDARD_MAX);
        return TreeMessages.result(commit, changes == null ? FirstChanges.NONE : changes)
                .build();
    }

    /** Passes on each change while it is computed, since all may not fit into memory. */
    static void diff(TreeService tree, TreeProtos.DiffRequest request, Consumer<Message> out) {
        DiffRequest diff = new DiffRequest(
                required("from", request.getFrom()),
                optional(request.getTo()),
                optional(request.getPath()),
                request.getMergeBase());
        Comparison comparison = tree.diff(diff);
        if (request.getSchema()) {
            comparison
                    .schema()
                    .forEach(change -> out.accept(TreeProtos.Change.newBuilder()
                            .setKind("SCHEMA")
                            .setSchema(TreeMessages.schemaChange(change))
                            .build()));
        }
        comparison
                .changes()
                .forEach(change -> out.accept(
                        request.getLeaves()
                                ? LeafMessages.withLeaves(TreeMessages.change(change), tree.leaves(change))
                                : TreeMessages.change(change)));
    }

    static BlameResponse blame(TreeService tree, BlameRequest request) {
        TreeState state = tree.at(optional(request.getAt()));
        String path = required("path", request.getPath());
        if (request.getLeaves() || !request.getField().isEmpty()) {
            return LeafMessages.origins(
                    state.blame(path, FieldPath.parse(request.getField()), request.getFirstParent()));
        }
        BlameResponse.Builder response = BlameResponse.newBuilder();
        state.blame(path, request.getFirstParent(), request.getCleared())
                .forEach((field, commit) -> response.putFields(
                        field, TreeMessages.origin(commit, state.isInexact(commit, request.getFirstParent()))));
        return response.build();
    }

    static GetSchemaResponse schema(TreeService tree, GetSchemaRequest request) {
        TreeState state = tree.at(optional(request.getAt()));
        TypedPath place = state.place(request.getPath().isEmpty() ? "/" : request.getPath());
        return GetSchemaResponse.newBuilder()
                .setType(place.type().getFullName())
                .setContainer(place.isContainer())
                .setRoot(state.schema().root().getFullName())
                .setFiles(state.schema().files())
                .setHasRules(state.schema().hasRules())
                .build();
    }

    static GetTransactionResponse transaction(TreeService tree, GetTransactionRequest request) {
        TransactionId id = TransactionId.parse(required("id", request.getId()));
        return GetTransactionResponse.newBuilder().setCommitted(tree.landed(id)).build();
    }

    static ListRefsResponse tags(TreeService tree, ListRefsRequest request) {
        if (request.getDeleted()) {
            throw RequestException.malformed("only ListBranches takes deleted; leave it unset");
        }
        return refs(tree, RefKind.TAG, request);
    }

    static ListRefsResponse branches(TreeService tree, ListRefsRequest request) {
        if (!request.getDeleted()) {
            return refs(tree, RefKind.BRANCH, request);
        }
        if (!request.getBegins().isEmpty() || request.getLimit() != 0) {
            throw RequestException.malformed(
                    "the list of deleted branches cannot be narrowed; leave begins and limit unset");
        }
        ListRefsResponse.Builder response = ListRefsResponse.newBuilder();
        tree.deletedBranches().forEach(branch -> response.addRefs(TreeMessages.ref(branch)));
        return response.build();
    }

    private static ListRefsResponse refs(TreeService tree, RefKind kind, ListRefsRequest request) {
        if (request.getLimit() < 0) {
            throw RequestException.malformed("the field limit is 1 or more, or unset, not " + request.getLimit());
        }
        int limit = request.getLimit() == 0 ? Integer.MAX_VALUE : request.getLimit();
        ListRefsResponse.Builder response = ListRefsResponse.newBuilder();
        tree.refs(kind, request.getBegins(), limit)
                .forEach((name, commit) -> response.addRefs(TreeMessages.ref(name, commit)));
        return response.build();
    }
}
