package io.revtree.service.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Descriptors.Descriptor;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigChange;
import io.revtree.Divergence;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.NodeNotFoundException;
import io.revtree.PrunedRevisionException;
import io.revtree.Schema;
import io.revtree.SchemaChange;
import io.revtree.TransactionId;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.Comparison;
import io.revtree.service.Feed;
import io.revtree.service.FirstChanges;
import io.revtree.service.Proposals;
import io.revtree.service.Release;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.operation.TreeOperations.GetDivergence;
import io.revtree.service.operation.TreeOperations.KeepExport;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.RefCondition;
import io.revtree.service.request.RefKind;
import io.revtree.status.Confirmations;
import io.revtree.status.Reconcilers;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The service of a server, over its HTTP API. Answers and exceptions are those of the service behind it. A server that
 * cannot be reached is a {@link StoreException}, as a store is, and so is a server of another {@link Release}. Thread-safe.
 */
public final class ServerClient implements TreeService, AutoCloseable {

    private final Answers answers = new Answers(new ReceivedSchemas());
    private final JsonCodec codec = JsonCodec.ofSchemas(this::schemaOf, Schema::root, Schema::anyTypes)
            .withSecrets(type -> schemaOf(type).secretFields());
    private final String server;
    private final Connection connection;
    private final Consumer<String> warnings;
    private final Queue<Closeable> open = new ConcurrentLinkedQueue<>();

    /** Null until the server has told a state. */
    private volatile @Nullable String branch;

    private ServerClient(ServerUrl address, Credentials credentials, Consumer<String> warnings) {
        this.server = address.base();
        this.connection = new Connection(address, credentials, answers);
        this.warnings = warnings;
    }

    /**
     * Returns the client of a server. The first call of the service makes the first request.
     *
     * @param url the URL, perhaps with a path prefix and the options {@code ca}, {@code cert}, {@code key},
     *     {@code connectTimeout} and {@code requestTimeout}
     * @param credentials the source of the token, which has none for a server without logins, or a login by a client certificate
     * @param warnings takes a line for each fault that a watch outlasts
     * @throws InvalidStoreUrlException if the URL is wrong
     */
    public static ServerClient connect(String url, Credentials credentials, Consumer<String> warnings) {
        return new ServerClient(ServerUrl.parse(url), credentials, warnings);
    }

    @Override
    public String branch() {
        String known = branch;
        return known != null ? known : head(null).branch();
    }

    @Override
    public String storeId() {
        return state(ApiRequest.get("/v1/state"), state -> Answers.text(state, "store_id"));
    }

    /** Reads a state, with which all work begins. So a server of another release is refused before any write, and at no further request. */
    private <T> T state(ApiRequest request, Function<JsonObject, T> read) {
        return connection.send(request, "application/json", response -> {
            JsonObject state = JsonParser.parseString(Connection.text(Connection.body(response)))
                    .getAsJsonObject();
            checkRelease(state); // first, since the schema of a later release may be unreadable
            return read.apply(answers.object(state));
        });
    }

    private void checkRelease(JsonObject state) {
        String _ = Answers.text(state, "default_branch"); // throws for the JSON of another program
        String version = Answers.textOrNull(state, "version");
        String theirs = version == null ? "0.6 or earlier" : Release.of(version);
        String ours = Release.of(Release.VERSION);
        if (!theirs.equals(ours)) {
            throw new StoreException(server + " is a server of Revtree " + theirs + ", but this command line is of "
                    + ours + "; upgrade the older one, so that both have the same release");
        }
    }

    /** Returns the connection once a state has come over it. That proves a server of this release, and brings a schema. */
    private Connection checked() {
        String _ = branch();
        return connection;
    }

    @Override
    public TreeHead head(@Nullable String name) {
        return state(ApiRequest.get("/v1/state").with("branch", name), state -> {
            String served = Answers.text(state, "default_branch");
            TreeHead head =
                    new RemoteHead(connection, answers, state, name == null ? served : name, new WriteRequests(codec));
            branch = served;
            return head;
        });
    }

    @Override
    public TreeState at(@Nullable String revision) {
        return state(ApiRequest.get("/v1/state").with("at", revision), state -> {
            TreeState read = new RemoteState(connection, answers, state);
            branch = Answers.text(state, "default_branch");
            return read;
        });
    }

    @Override
    public Comparison diff(DiffRequest request) {
        return diff(comparing(request));
    }

    private Comparison diff(ApiRequest request) {
        return checked().send(request, "application/json", response -> {
            SpooledAnswer diff = new SpooledAnswer(Connection.body(response));
            closeLater(diff);
            JsonObject members = diff.before("changes");
            JsonElement mergeBase = members.get("merge_base");
            return new Comparison(
                    action -> diff.forEach("changes", change -> action.accept(answers.change(answers.object(change)))),
                    mergeBase == null ? null : answers.commit(mergeBase),
                    answers.readAll(SchemaChange.class, members, "schema_changes"));
        });
    }

    @Override
    public String jsonPatch(DiffRequest request) {
        return checked()
                .send(
                        comparing(request).flag("json_patch", true),
                        "application/json-patch+json",
                        response -> Connection.text(Connection.body(response)).stripTrailing());
    }

    private static ApiRequest comparing(DiffRequest request) {
        return ApiRequest.get("/v1/diff")
                .with("from", request.from())
                .with("to", request.to())
                .with("path", request.path())
                .flag("merge_base", request.isFromMergeBase())
                .flag("effective", request.isEffective());
    }

    @Override
    public @Nullable FirstChanges changes(Commit commit, int max) {
        return checked()
                .json(
                        ApiRequest.get("/v1/commits/" + commit.id()).with("changes", max),
                        answer -> Optional.ofNullable(answer.has("changes") ? answers.changes(answer) : null))
                .orElse(null);
    }

    @Override
    public List<ConfigChange> summary(Commit commit, @Nullable String path, int max) {
        List<ConfigChange> first = new ArrayList<>();
        try {
            for (CommitId parent : commit.parents().stream().limit(1).toList()) {
                diff(comparing(new DiffRequest(parent.toString(), commit.id().toString(), path, false))
                                .with("limit", Math.max(1, max)))
                        .changes()
                        .forEach(change -> {
                            if (first.size() < max) {
                                first.add(change);
                            }
                        });
            }
            return Collections.unmodifiableList(first);
        } catch (PrunedRevisionException | NodeNotFoundException e) {
            return List.of();
        }
    }

    @Override
    public boolean canReveal() {
        return checked()
                .json(
                        ApiRequest.get("/v1/caller"),
                        caller -> Answers.member(caller, "can_reveal").getAsBoolean());
    }

    @Override
    public boolean landed(TransactionId transaction) {
        return checked()
                .json(
                        ApiRequest.get("/v1/transactions/" + transaction),
                        answer -> Answers.member(answer, "committed").getAsBoolean());
    }

    @Override
    public SortedMap<String, Commit> refs(RefKind kind, String begins, int limit) {
        ApiRequest request = ApiRequest.get(route(kind))
                .with("begins", begins.isEmpty() ? null : begins)
                .with("limit", limit == Integer.MAX_VALUE ? null : limit);
        return checked().json(request, answers::commits);
    }

    @Override
    public @Nullable Commit ref(RefKind kind, String name) {
        // A name sorts before all that begin with it. Unlike a 404, an empty list cannot mean anything else.
        return refs(kind, name, 1).get(name);
    }

    @Override
    public Divergence divergence(String revision, String base) {
        return checked()
                .call(new GetDivergence(List.of(revision), base))
                .items()
                .get(0)
                .divergence();
    }

    @Override
    public List<DeletedBranch> deletedBranches() {
        ApiRequest request = ApiRequest.get("/v1/deleted-branches");
        return checked().json(request, answer -> answers.readAll(DeletedBranch.class, answer, "items"));
    }

    @Override
    public Commit setRef(RefKind kind, String name, @Nullable String revision, RefCondition condition) {
        return checked().json(writing("PUT", kind, name, condition).with("at", revision), answers::commit);
    }

    @Override
    public void deleteRef(RefKind kind, String name, RefCondition condition) {
        var _ = checked().send(writing("DELETE", kind, name, condition), "application/json", response -> true);
    }

    private static ApiRequest writing(String method, RefKind kind, String name, RefCondition condition) {
        ApiRequest request = new ApiRequest(method, route(kind)).with("name", name);
        List<String> commits = condition.commits();
        if (commits != null) {
            request =
                    request.header("If-Match", commits.isEmpty() ? "*" : "\"" + String.join("\", \"", commits) + "\"");
        }
        return condition.mustBeAbsent() ? request.header("If-None-Match", "*") : request;
    }

    private static String route(RefKind kind) {
        return kind == RefKind.TAG ? "/v1/tags" : "/v1/branches";
    }

    @Override
    public Feed feed(@Nullable String name, String pattern) {
        return new RemoteFeed(this, connection, answers, head(name), pattern);
    }

    @Override
    public Proposals proposals() {
        return new RemoteProposals(checked());
    }

    @Override
    public Confirmations confirmations() {
        return new RemoteConfirmations(checked());
    }

    @Override
    public boolean keepExport(String folder, String revision, List<String> patterns, List<String> previous) {
        // An export has read a state before, though through another client.
        return connection
                .call(new KeepExport(folder, revision, patterns, previous))
                .isKept();
    }

    @Override
    public Reconcilers reconcilers() {
        return new RemoteReconcilers(checked());
    }

    @Override
    public Schema schemaOf(Descriptor type) {
        var _ = checked();
        return answers.schemas().of(type);
    }

    @Override
    public JsonCodec codec() {
        return codec;
    }

    void warn(String line) {
        warnings.accept(line);
    }

    /** Makes something end with this client at the latest. */
    void closeLater(Closeable resource) {
        open.add(resource);
    }

    /** Ends all watches, and deletes the temporary files of comparisons. */
    @Override
    public void close() {
        for (Closeable resource = open.poll(); resource != null; resource = open.poll()) {
            try {
                resource.close();
            } catch (IOException e) {
                warn("a temporary file was not closed: " + e.getMessage());
            }
        }
    }
}
