package io.revtree.server;

import com.google.protobuf.Any;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.revtree.Commit;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.FoundNode;
import io.revtree.PageRequest;
import io.revtree.Schema;
import io.revtree.TransactionId;
import io.revtree.server.CommitsResource.Edit;
import io.revtree.server.GrpcCall.MessageWriter;
import io.revtree.server.History.CommitPage;
import io.revtree.server.History.FoundPage;
import io.revtree.server.TreeJson.PathType;
import io.revtree.v1.TreeProtos.BlameRequest;
import io.revtree.v1.TreeProtos.BlameResponse;
import io.revtree.v1.TreeProtos.CommitRequest;
import io.revtree.v1.TreeProtos.CommitResult;
import io.revtree.v1.TreeProtos.DeleteRefRequest;
import io.revtree.v1.TreeProtos.DiffRequest;
import io.revtree.v1.TreeProtos.FindRequest;
import io.revtree.v1.TreeProtos.FindResponse;
import io.revtree.v1.TreeProtos.GetRequest;
import io.revtree.v1.TreeProtos.GetSchemaRequest;
import io.revtree.v1.TreeProtos.GetSchemaResponse;
import io.revtree.v1.TreeProtos.GetTransactionRequest;
import io.revtree.v1.TreeProtos.GetTransactionResponse;
import io.revtree.v1.TreeProtos.Item;
import io.revtree.v1.TreeProtos.ListRefsRequest;
import io.revtree.v1.TreeProtos.ListRefsResponse;
import io.revtree.v1.TreeProtos.ListRequest;
import io.revtree.v1.TreeProtos.ListResponse;
import io.revtree.v1.TreeProtos.LogRequest;
import io.revtree.v1.TreeProtos.LogResponse;
import io.revtree.v1.TreeProtos.MergeRequest;
import io.revtree.v1.TreeProtos.Node;
import io.revtree.v1.TreeProtos.Ref;
import io.revtree.v1.TreeProtos.RestoreRequest;
import io.revtree.v1.TreeProtos.SetRefRequest;
import io.revtree.v1.TreeProtos.ShowRequest;
import io.revtree.v1.TreeProtos.WatchRequest;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The service {@code revtree.v1.Tree}. The fields of its requests have the names of HTTP's parameters, and are read in the
 * same way. Thread-safe.
 */
final class GrpcTree {

    static final String SERVICE = "revtree.v1.Tree";

    private final ServedTree tree;
    private final CommitsResource commits;
    private final MergeResource merges;
    private final RefsResource tags;
    private final RefsResource branches;
    private final WatchResource watches;
    private final History history;

    GrpcTree(ServedTree tree, Committer committer, WatchResource watches) {
        this.tree = tree;
        this.commits = new CommitsResource(tree, committer);
        this.merges = new MergeResource(tree, committer);
        this.tags = RefsResource.tags(tree.root());
        this.branches = RefsResource.branches(tree.root());
        this.watches = watches;
        this.history = new History(tree);
    }

    /** Answers a call of one method. */
    void answer(GrpcCall call) throws IOException {
        switch (call.method()) {
            case "Get" -> call.answer(Role.READ, GetRequest.parser(), this::get);
            case "List" -> call.answer(Role.READ, ListRequest.parser(), this::list);
            case "Find" -> call.answer(Role.READ, FindRequest.parser(), this::find);
            case "Log" -> call.answer(Role.READ, LogRequest.parser(), this::log);
            case "Show" -> call.answer(Role.READ, ShowRequest.parser(), this::show);
            case "Diff" -> call.stream(Role.READ, DiffRequest.parser(), this::diff);
            case "Blame" -> call.answer(Role.READ, BlameRequest.parser(), this::blame);
            case "GetSchema" -> call.answer(Role.READ, GetSchemaRequest.parser(), this::schema);
            case "GetTransaction" -> call.answer(Role.READ, GetTransactionRequest.parser(), this::transaction);
            case "Watch" -> call.open(Role.READ, WatchRequest.parser(), watches::openCall);

            case "Commit" -> write(call, CommitRequest.parser(), this::commit);
            case "Restore" -> write(call, RestoreRequest.parser(), (http, request) -> make(http, "restore"));
            case "Merge" -> write(call, MergeRequest.parser(), (http, request) -> make(http, "merge"));
            case "Revert" -> write(call, MergeRequest.parser(), (http, request) -> make(http, "revert"));
            case "CherryPick" -> write(call, MergeRequest.parser(), (http, request) -> make(http, "cherry-pick"));

            case "ListTags" -> call.answer(Role.READ, ListRefsRequest.parser(), http -> refs(tags));
            case "SetTag" -> write(call, SetRefRequest.parser(), (http, request) -> set(tags, http));
            case "DeleteTag" -> write(call, DeleteRefRequest.parser(), (http, request) -> delete(tags, http));
            case "ListBranches" -> call.answer(Role.READ, ListRefsRequest.parser(), http -> refs(branches));
            case "CreateBranch" -> write(call, SetRefRequest.parser(), (http, request) -> set(branches, http));
            case "DeleteBranch" -> write(call, DeleteRefRequest.parser(), (http, request) -> delete(branches, http));
            default -> throw GrpcApi.unknown(SERVICE + "/" + call.method());
        }
    }

    // Reads

    private Node get(Call call) {
        ConfigSnapshot state = tree.state(call);
        String path = call.parameters().required("path");
        int depth = call.parameters().depth();
        return Node.newBuilder()
                .setValue(Any.pack(state.get(path, depth)))
                .setEtag(new ContentTag(depth, state.revision(path, depth)).toString())
                .setCommit(state.commit().id().toString())
                .build();
    }

    private ListResponse list(Call call, ListRequest request) {
        ConfigSnapshot state = tree.state(call);
        ConfigPath container = state.canonicalPath(call.parameters().required("path"));
        int depth = call.parameters().depth();
        int limit = call.parameters().limit();
        // An empty field is an unset one, so the empty key travels as the path of its child, which no key can be.
        String emptyKey = container.with("").toString();
        String after =
                request.getAfter().equals(emptyKey) ? "" : call.parameters().text("after");
        ContainerPage page = ContainerPage.read(state, container, new PageRequest(after, limit, request.getBegins()));
        String commit = state.commit().id().toString();
        ListResponse.Builder response = ListResponse.newBuilder().setCommit(commit);
        for (String key : page.keys()) {
            Message child = state.get(container.with(key).toString(), depth);
            response.addItems(Item.newBuilder().setKey(key).setValue(Any.pack(child)));
        }
        if (!page.isLast()) {
            response.setNext(
                    request.toBuilder().setAt(commit).setAfter(page.last().isEmpty() ? emptyKey : page.last()));
        }
        return response.build();
    }

    private FindResponse find(Call call, FindRequest request) {
        FoundPage page = history.find(call);
        String commit = page.commit().id().toString();
        FindResponse.Builder response = FindResponse.newBuilder().setCommit(commit);
        for (FoundNode node : page.nodes()) {
            response.addNodes(io.revtree.v1.TreeProtos.FoundNode.newBuilder()
                    .setPath(node.path())
                    .setValue(Any.pack(node.message())));
        }
        if (!page.isLast()) {
            response.setNext(request.toBuilder()
                    .setAt(commit)
                    .setAfter(page.nodes().get(page.nodes().size() - 1).path()));
        }
        return response.build();
    }

    private LogResponse log(Call call, LogRequest request) {
        CommitPage page = history.log(call);
        LogResponse.Builder response = LogResponse.newBuilder()
                .addAllCommits(page.commits().stream().map(TreeMessages::commit).toList());
        Commit next = page.next();
        if (next != null) {
            response.setNext(request.toBuilder().setAt(next.id().toString()));
        }
        return response.build();
    }

    private CommitResult show(Call call) {
        Commit commit = tree.root().at(call.parameters().required("rev")).commit();
        FirstChanges changes = commits.changes(commit);
        return TreeMessages.result(new CommitOutcome(commit, changes == null ? FirstChanges.NONE : changes, List.of()));
    }

    private void diff(Call call, MessageWriter out) throws IOException {
        String path = call.parameters().text("path");
        ConfigDiff diff = history.diff(call);
        History.write(diff, History.place(diff, path), change -> out.write(TreeMessages.change(change)));
    }

    private BlameResponse blame(Call call) {
        BlameResponse.Builder response = BlameResponse.newBuilder();
        history.blame(call).forEach((field, commit) -> response.putFields(field, TreeMessages.commit(commit)));
        return response.build();
    }

    private GetSchemaResponse schema(Call call) {
        ConfigSnapshot state = tree.state(call);
        String path = call.parameters().text("path");
        PathType type = TreeJson.type(state, path == null ? "/" : path);
        Schema schema = state.schema();
        return GetSchemaResponse.newBuilder()
                .setType(type.type().getFullName())
                .setContainer(type.isContainer())
                .setRoot(schema.root().getFullName())
                .setFiles(schema.files())
                .build();
    }

    private GetTransactionResponse transaction(Call call) {
        TransactionId id = TransactionId.parse(call.parameters().required("id"));
        return GetTransactionResponse.newBuilder()
                .setCommitted(tree.root().landed(id))
                .build();
    }

    // Writes

    private static <Q extends Message> void write(GrpcCall call, Parser<Q> parser, BiFunction<Call, Q, Message> method)
            throws IOException {
        call.answer(Role.WRITE, parser, (http, request) -> {
            refuseUnknownFields(request);
            return method.apply(http, request);
        });
    }

    /** Refuses the fields of a newer client, as HTTP refuses unknown parameters: one of them may be a condition. */
    private static void refuseUnknownFields(Message request) {
        Set<Integer> unknown = request.getUnknownFields().asMap().keySet();
        if (!unknown.isEmpty()) {
            throw HttpFault.badRequest(request.getDescriptorForType().getFullName() + " has no field "
                    + unknown.iterator().next() + " in this server; leave it unset, or upgrade the server");
        }
        for (Object value : request.getAllFields().values()) {
            if (value instanceof List<?> items) {
                items.stream().filter(Message.class::isInstance).forEach(item -> refuseUnknownFields((Message) item));
            }
        }
    }

    private CommitResult commit(Call call, CommitRequest request) {
        CommitsResource.checkCount(request.getEditsCount());
        List<Edit> edits = new MessageEdits(tree.newest(call)).read(request);
        return TreeMessages.result(commits.commit(call, call.parameters().text("base"), edits));
    }

    private CommitResult make(Call call, String action) {
        return TreeMessages.result(merges.make(call, action));
    }

    // Tags and branches

    private static ListRefsResponse refs(RefsResource refs) {
        ListRefsResponse.Builder response = ListRefsResponse.newBuilder();
        refs.all().forEach((name, commit) -> response.addRefs(ref(name, commit)));
        return response.build();
    }

    private static Ref set(RefsResource refs, Call call) {
        String name = call.parameters().required("name");
        return ref(name, refs.set(call, name));
    }

    private static Empty delete(RefsResource refs, Call call) {
        refs.delete(call, call.parameters().required("name"));
        return Empty.getDefaultInstance();
    }

    private static Ref ref(String name, Commit commit) {
        return Ref.newBuilder()
                .setName(name)
                .setCommit(TreeMessages.commit(commit))
                .build();
    }
}
