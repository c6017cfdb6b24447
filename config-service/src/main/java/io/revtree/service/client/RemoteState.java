package io.revtree.service.client;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.FoundNode;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.PageRequest;
import io.revtree.Reference;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.ChildSummary;
import io.revtree.service.NodeReader;
import io.revtree.service.Page;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.Unrevealed;
import io.revtree.service.json.OriginJson;
import io.revtree.service.operation.TreeOperations.FindNodes;
import io.revtree.service.operation.TreeOperations.NodePage;
import io.revtree.service.operation.TreeOperations.SearchText;
import io.revtree.service.request.ContentTag;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import io.revtree.service.value.ValueFilter;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** One commit of a served tree. Each read is a request that names this commit. Thread-safe. */
class RemoteState implements TreeState {

    /** The first page is short, as many readers stop early, and each further one is longer. */
    private static final int FIRST_PAGE = 20;

    private static final int PAGE_MAX = 1_000;

    final Connection connection;
    final Answers answers;
    private final Commit commit;
    private final Schema schema;
    private final boolean isEffective;

    /** The origins that the server has marked so far; at most two for each gap in the history. */
    private final Set<Origin> inexact = ConcurrentHashMap.newKeySet();

    private record Origin(CommitId commit, boolean isFirstParent) {}

    /** @param state an answer of {@code /v1/state} */
    RemoteState(Connection connection, Answers answers, JsonObject state) {
        this.connection = connection;
        this.answers = answers;
        this.commit = answers.commit(Answers.member(state, "commit"));
        this.schema = answers.schemas().named(state);
        this.isEffective = false;
    }

    private RemoteState(RemoteState own) {
        this.connection = own.connection;
        this.answers = own.answers;
        this.commit = own.commit;
        this.schema = own.schema;
        this.isEffective = true;
    }

    @Override
    public TreeState effective() {
        return new RemoteState(this);
    }

    ApiRequest read(String route, @Nullable String path) {
        return ApiRequest.get("/v1/" + route).with("path", path).with("at", commit.id());
    }

    /** Returns a read whose answer depends on inherited values. */
    ApiRequest values(String route, String path) {
        return read(route, path).flag("effective", isEffective);
    }

    ApiRequest content(String path, int depth) {
        return values("tree", path).with("depth", Math.max(depth, -1));
    }

    @Override
    public Commit commit() {
        return commit;
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public TypedPath place(String path) {
        return path.equals("/")
                ? TypedPath.of(schema.root(), ConfigPath.ROOT)
                : connection.json(
                        read("schema", path),
                        place -> TypedPath.of(schema.root(), ConfigPath.parse(Answers.text(place, "path"))));
    }

    @Override
    public boolean exists(String path) {
        return connection.json(
                read("exists", path), answer -> Answers.member(answer, "exists").getAsBoolean());
    }

    @Override
    public Message get(String path, int depth) {
        return connection.json(content(path, depth).with("container", false), answers::node);
    }

    @Override
    public NodeReader revealing(Unrevealed unrevealed) {
        return new RemoteReveals(this, unrevealed);
    }

    @Override
    public @Nullable Heritage heritage(String path) {
        return inheritance(read("inheritance", path), "heritage", Heritage.class);
    }

    @Override
    public @Nullable Heirs heirs(String path) {
        return inheritance(read("inheritance", path).flag("heirs", true), "heirs", Heirs.class);
    }

    private <R extends Record> @Nullable R inheritance(ApiRequest request, String member, Class<R> type) {
        JsonObject part = connection.json(request, answer -> answer).getAsJsonObject(member);
        return part == null ? null : answers.read(type, part);
    }

    @Override
    public ContentTag tag(String path, int depth) {
        return connection.send(content(path, depth).header("If-None-Match", "*"), "application/json", response -> {
            ContentTag tag = ContentTag.parse(ContentTag.bare(String.valueOf(response.getHeaderField("ETag"))));
            if (tag == null) {
                throw new IOException("its ETag is missing or altered");
            }
            return tag;
        });
    }

    @Override
    public List<ChildSummary> children(String node) {
        return connection.json(
                read("schema", node),
                place -> Answers.list(place, "children", child -> {
                    boolean isContainer = Answers.member(child, "container").getAsBoolean();
                    long count = isContainer
                            ? Answers.number(child, "count")
                            : Answers.member(child, "set").getAsBoolean() ? 1 : 0;
                    return new ChildSummary(Answers.text(child, "name"), isContainer, count);
                }));
    }

    @Override
    public long count(String container) {
        return connection.json(read("keys", container).with("limit", 1), answer -> Answers.number(answer, "count"));
    }

    @Override
    public Stream<String> keys(String container) {
        return keys(container, null, "");
    }

    @Override
    public Page<String> keys(String container, PageRequest page) {
        return Page.of(keys(container, page.after(), page.beginning()), page.limit());
    }

    private Stream<String> keys(String container, @Nullable String after, String beginning) {
        return pages(
                (@Nullable String last) ->
                        read("keys", container).with("begins", beginning).with("after", last == null ? after : last),
                page -> Answers.texts(page, "keys"));
    }

    @Override
    public Stream<Message> list(String container, int depth) {
        return list(container, depth, false, page -> {});
    }

    /** Returns the children in a container, and shows each page to an action. */
    Stream<Message> list(String container, int depth, boolean reveals, Consumer<JsonObject> pageAction) {
        return pages(
                        (@Nullable JsonObject last) -> content(container, depth)
                                .with("container", true)
                                .with("etag", false)
                                .flag("reveal", reveals)
                                .with("after", last == null ? null : Answers.text(last, "key")),
                        page -> {
                            pageAction.accept(page);
                            return Answers.list(page, "items", item -> item);
                        })
                .map(item -> answers.node(Answers.member(item, "value")));
    }

    @Override
    public Stream<FoundNode> find(Search search) {
        if (!schema.secretFields().isEmpty()) { // a refused value must not reach a URL, which proxies log
            JsonCodec codec =
                    new JsonCodec(schema.root(), schema.anyTypes()).withSecrets(type -> schema.secretFields());
            ValueFilter _ = new ValueFilter(search.where(), schema.typesOf(search.pattern()), schema, codec);
        }
        String at = commit.id().toString();
        return pages(
                (@Nullable FoundNode last) -> ApiRequest.of(new FindNodes(
                        search.pattern(),
                        search.where(),
                        at,
                        last == null ? search.after() : last.path(),
                        0,
                        false,
                        false,
                        isEffective)),
                page -> answers.read(NodePage.class, page).items());
    }

    @Override
    public TextMatches search(TextSearch search, int limit) {
        return connection
                .call(new SearchText(
                        search.text(), search.path(), commit.id().toString(), search.after(), limit, isEffective))
                .matches();
    }

    @Override
    public void checkRules(Violations out) {
        forEach(read("violations", null), "violations", item -> out.add(answers.read(Violation.class, item)));
    }

    @Override
    public void referencesTo(String path, int limit, Consumer<Reference> out) {
        forEach(
                read("references", path).with("limit", limit),
                "to",
                item -> out.accept(answers.read(Reference.class, item)));
    }

    @Override
    public List<Reference> referencesFrom(String path) {
        return connection.json(
                read("references", path).flag("outgoing", true),
                answer -> answers.readAll(Reference.class, answer, "from"));
    }

    @Override
    public Map<String, String> referredContainers(String path) {
        return connection.json(
                read("references", path).flag("outgoing", true),
                answer -> Answers.member(answer, "containers").getAsJsonObject().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().getAsString())));
    }

    /** Passes on each item of a list that comes in one answer, however long it is. */
    private void forEach(ApiRequest request, String list, Consumer<JsonObject> action) {
        try (SpooledAnswer answer = connection.send(
                request.withoutTimeout(),
                "application/json",
                response -> new SpooledAnswer(Connection.body(response)))) {
            answer.forEach(list, item -> action.accept(item.getAsJsonObject()));
        } catch (IOException e) {
            throw new StoreException("a temporary file was not closed: " + e.getMessage(), e);
        }
    }

    @Override
    public Stream<Commit> log(LogQuery query) {
        return pages(
                (@Nullable JsonObject before, @Nullable Commit last) ->
                        log(query, before == null ? commit.id().toString() : nextCommit(before)),
                page -> Answers.list(page, "commits", entry -> origin(entry, true)));
    }

    @Override
    public LogPage log(LogQuery query, int limit) {
        Page<Commit> page = Page.of(log(query), limit);
        return new LogPage(page.items(), page.next());
    }

    private ApiRequest log(LogQuery query, String at) {
        return ApiRequest.get("/v1/log")
                .with("path", query.path())
                .with("at", at)
                .withEach("author", query.authors())
                .with("since", query.since())
                .with("until", query.until())
                .with("message", query.message())
                .flag("effective", isEffective);
    }

    /** Returns the commit at which a log continues. The parent of the last commit will not do: it may be pruned. */
    private static String nextCommit(JsonObject page) {
        return Answers.text(page, "next").replaceFirst(".*[?&]at=(\\p{XDigit}+).*", "$1");
    }

    @Override
    public SortedMap<String, Commit> blame(String path, boolean isFirstParent, boolean hasCleared) {
        return connection.json(
                values("blame", path).flag("first_parent", isFirstParent).flag("cleared", hasCleared),
                answer -> origins(answer, "fields", isFirstParent));
    }

    @Override
    public List<LeafOrigin> blame(String path, FieldPath field, boolean isFirstParent) {
        ApiRequest request = values("blame", path).flag("first_parent", isFirstParent);
        return connection.json(
                request.with("field", field),
                answer -> Answers.origins(answer, origins(answer, "commits", isFirstParent)));
    }

    @Override
    public boolean isInexact(Commit origin, boolean isFirstParent) {
        return inexact.contains(new Origin(origin.id(), isFirstParent));
    }

    private SortedMap<String, Commit> origins(JsonObject blame, String member, boolean isFirstParent) {
        SortedMap<String, Commit> origins = new TreeMap<>();
        Answers.member(blame, member)
                .getAsJsonObject()
                .asMap()
                .forEach((name, entry) -> origins.put(name, origin(entry.getAsJsonObject(), isFirstParent)));
        return origins;
    }

    private Commit origin(JsonObject entry, boolean isFirstParent) {
        Commit origin = answers.commit(entry);
        if (entry.has(OriginJson.INEXACT)) {
            inexact.add(new Origin(origin.id(), isFirstParent));
        }
        return origin;
    }

    /** Returns the items of all pages, for a route whose pages continue after their last item. */
    private <T> Stream<T> pages(Function<@Nullable T, ApiRequest> request, Function<JsonObject, List<T>> items) {
        return pages((@Nullable JsonObject before, @Nullable T last) -> request.apply(last), items);
    }

    /**
     * Returns the items of all pages. The first page is read at once, so a wrong request fails here; each other one when
     * the stream reaches it.
     *
     * @param request returns the request that follows a page and its last item; both are null for the first request
     */
    private <T> Stream<T> pages(
            BiFunction<@Nullable JsonObject, @Nullable T, ApiRequest> request, Function<JsonObject, List<T>> items) {
        record Read<T>(JsonObject answer, List<T> items, int limit) {}
        BiFunction<ApiRequest, Integer, Read<T>> read = (asked, limit) ->
                connection.json(asked.with("limit", limit), page -> new Read<>(page, items.apply(page), limit));
        Iterator<T> all = new Iterator<>() {
            private Read<T> page = read.apply(request.apply(null, null), FIRST_PAGE);
            private int position;

            @Override
            public boolean hasNext() {
                while (position == page.items().size() && page.answer().has("next")) {
                    T last = position == 0 ? null : page.items().get(position - 1);
                    page = read.apply(request.apply(page.answer(), last), Math.min(page.limit() * 10, PAGE_MAX));
                    position = 0;
                }
                return position < page.items().size();
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return page.items().get(position++);
            }
        };
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(all, Spliterator.ORDERED), false);
    }
}
