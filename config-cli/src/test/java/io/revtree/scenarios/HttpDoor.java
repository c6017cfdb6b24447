package io.revtree.scenarios;

import static io.revtree.scenarios.Answers.list;
import static io.revtree.scenarios.Answers.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.scenarios.Door.Kind;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP API, by the client of the JDK.
 *
 * @param server the address of the server
 * @param token the token of the caller
 */
record HttpDoor(URI server, String token) implements ApiDoor {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Override
    public Kind kind() {
        return Kind.HTTP;
    }

    @Override
    public JsonElement get(String path, String revision, int depth) {
        return read("/v1/tree" + path + "?depth=" + (depth < 0 ? "all" : depth) + and("at", revision));
    }

    @Override
    public Revealed reveal(String path) {
        HttpResponse<Stream<String>> response = send(request("/v1/tree" + path + "?reveal=true"));
        return new Revealed(
                json(response.body()),
                Answers.unrevealed(json(response.headers().firstValue("Revtree-Unrevealed").stream())));
    }

    @Override
    public String seal(String path, String field, String value) {
        HttpRequest.Builder request = request("/v1/seal" + query(and("path", path) + and("field", field)))
                .header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofString(value));
        return text(json(send(request).body()), "sealed");
    }

    @Override
    public Stream<String> keys(String container, String revision) {
        return pages("/v1/tree" + container, and("at", revision), "items").map(item -> text(item, "key"));
    }

    @Override
    public List<String> find(String pattern, String revision, String... values) {
        String where = Stream.of(values).map(value -> and("where", value)).collect(joining());
        return pages("/v1/find", and("pattern", pattern) + and("at", revision) + where, "items")
                .map(item -> text(item, "path"))
                .toList();
    }

    @Override
    public List<String> log(String path, String revision, Map<String, String> filters) {
        String more = filters.entrySet().stream()
                .map(filter -> and(filter.getKey(), filter.getValue()))
                .collect(joining());
        return pages("/v1/log", and("path", path) + and("at", revision) + more, "commits")
                .map(Answers::commit)
                .toList();
    }

    @Override
    public List<String> diff(String from, String to, String path) {
        return Answers.lines(read("/v1/diff" + query(and("from", from) + and("to", to) + and("path", path))));
    }

    @Override
    public Map<String, String> blame(String path, String revision) {
        return Answers.commits(read("/v1/blame" + query(and("path", path) + and("at", revision)))
                .getAsJsonObject("fields"));
    }

    @Override
    public List<String> check(String revision) {
        return Answers.lines(read("/v1/violations" + query(and("at", revision))));
    }

    @Override
    public List<String> references(String path, String revision) {
        return list(read("/v1/references" + query(and("path", path) + and("at", revision))), "to")
                .map(Answers::reference)
                .toList();
    }

    @Override
    public Outcome write(Write write) {
        JsonObject answer = answer(write);
        return Answers.outcome(answer, answer);
    }

    @Override
    public JsonObject answer(Write write) {
        String options = options(write);
        if (!write.conditions().isEmpty()) {
            return transaction(write, Map.of());
        }
        String node = "/v1/tree" + write.path() + query(options);
        String place = query(options + and("path", write.path()));
        String revision = and("rev", write.revision());
        return switch (write.verb()) {
            case PATCH -> json(send("PATCH", node, write.value()));
            case ADD -> json(send("POST", node, write.value()));
            case REPLACE -> json(send("PUT", node + and("depth", "all"), write.value()));
            case REMOVE -> json(send("DELETE", node));
            case ASSIGN, MOVE -> transaction(write, Map.of());
            case RESTORE -> json(send("POST", "/v1/restore" + place + revision));
            case UNDO -> json(send("POST", "/v1/undo" + place));
            case MERGE -> json(send("POST", "/v1/merge" + query(options + revision)));
            case REVERT -> json(send("POST", "/v1/revert" + query(options + revision.replace("+", "&rev="))));
            case CHERRY_PICK -> json(send("POST", "/v1/cherry-pick" + query(options + revision)));
        };
    }

    /** Sends the dry run that the page makes of a write. Its edits name the commit that the user has seen. */
    JsonObject preview(Write write) {
        Write dryRun = write.dryRun().with("summary", "true");
        return write.path().isEmpty()
                ? answer(dryRun)
                : transaction(dryRun, Map.of("base", text(read("/v1/branches/" + write.branch()), "id")));
    }

    private JsonObject transaction(Write write, Map<String, Object> members) {
        Map<String, Object> edit =
                new HashMap<>(Map.of("op", write.verb().name().toLowerCase(Locale.ROOT), "path", write.path()));
        edit.put(write.verb() == Write.Verb.MOVE ? "to" : "value", write.value());
        if (!write.conditions().isEmpty()) {
            edit.put("where", write.conditions());
        }
        Map<String, Object> body = new HashMap<>(members);
        body.put("edits", List.of(edit));
        return json(send("POST", "/v1/commits" + query(options(write)), new Gson().toJsonTree(body)));
    }

    private static String options(Write write) {
        return write.options().stream()
                        .filter(option -> !option.getKey().equals("where"))
                        .map(option -> and(option.getKey(), option.getValue()))
                        .collect(joining())
                + and("dry_run", Boolean.toString(write.isDryRun()));
    }

    @Override
    public Map<String, String> refs(Ref kind) {
        return Answers.commits(read(route(kind)));
    }

    @Override
    public void setRef(Ref kind, String name, String revision) {
        json(send("PUT", route(kind) + "/" + name + query(and("at", revision))));
    }

    @Override
    public void deleteRef(Ref kind, String name) {
        json(send("DELETE", route(kind) + "/" + name));
    }

    private static String route(Ref kind) {
        return kind == Ref.TAG ? "/v1/tags" : "/v1/branches";
    }

    @Override
    public long propose(String branch, String title) {
        return json(send("POST", "/v1/proposals" + query(and("branch", branch) + and("title", title))))
                .get("id")
                .getAsLong();
    }

    @Override
    public List<JsonObject> proposals(boolean hasEnded) {
        return list(read("/v1/proposals?all=" + hasEnded), "proposals").toList();
    }

    @Override
    public JsonObject review(long id) {
        return read("/v1/proposals/" + id);
    }

    @Override
    public void approve(long id, String change) {
        json(send("POST", "/v1/proposals/" + id + "/approve" + query(and("expect", change))));
    }

    @Override
    public void reject(long id, String reason) {
        json(send("POST", "/v1/proposals/" + id + "/reject" + query(and("reason", reason))));
    }

    @Override
    public Outcome land(long id, @Nullable String change) {
        JsonObject answer = json(
                send("POST", "/v1/proposals/" + id + "/land" + (change == null ? "" : query(and("expect", change)))));
        return Answers.outcome(answer, answer);
    }

    @Override
    public List<String> unconfirmed() {
        return list(read("/v1/unconfirmed"), "items")
                .map(status -> text(status, "commit"))
                .toList();
    }

    @Override
    public JsonObject deadline(String revision) {
        return read("/v1/deadline" + query(and("rev", revision)));
    }

    @Override
    public void confirm(@Nullable String revision) {
        json(send("POST", "/v1/confirm" + (revision == null ? "" : query(and("rev", revision)))));
    }

    @Override
    public void extend(String revision, int seconds) {
        json(send("POST", "/v1/extend" + query(and("rev", revision) + and("by", seconds + "s"))));
    }

    @Override
    public void rollback(@Nullable String revision) {
        json(send("POST", "/v1/rollback" + (revision == null ? "" : query(and("rev", revision)))));
    }

    @Override
    public JsonObject status(String reconciler) {
        return read("/v1/reconcilers/" + reconciler);
    }

    @Override
    public List<String> pending(String reconciler) {
        return pages("/v1/reconcilers/" + reconciler + "/targets", "&pending", "items")
                .map(Answers::target)
                .toList();
    }

    @Override
    public boolean hasArrived(String reconciler, String revision) {
        return list(read("/v1/reconcilers/" + reconciler + "/arrivals" + query(and("rev", revision))), "items")
                .allMatch(arrival -> arrival.get("complete").getAsBoolean());
    }

    @Override
    public void retry(String reconciler, @Nullable String path) {
        json(send(
                "POST", "/v1/reconcilers/" + reconciler + "/retry" + query(path == null ? "&all" : and("path", path))));
    }

    @Override
    public void setPaused(String reconciler, boolean isPaused) {
        json(send("POST", "/v1/reconcilers/" + reconciler + (isPaused ? "/pause" : "/resume")));
    }

    @Override
    public List<String> watch(String pattern, String from, int count) {
        try (Stream<String> events = send("GET", "/v1/watch" + query(and("pattern", pattern) + and("from", from)))) {
            return events.filter(line -> line.startsWith("data: "))
                    .map(line -> json(Stream.of(line.substring("data: ".length()))))
                    .flatMap(commit -> list(commit, "changes").map(change -> Answers.event(commit, change)))
                    .limit(count)
                    .toList();
        }
    }

    @Override
    public JsonObject ask(String rpc, String route, String parameters) {
        String[] parts = route.split(" ", 2);
        return json(send(parts[0], parts[1] + queryOf(parameters)));
    }

    @Override
    public JsonObject sendFolder(String rpc, JsonObject folder, String type, String parameters) {
        return json(send("POST", "/v1/" + rpc.toLowerCase(Locale.ROOT) + queryOf(parameters), folder));
    }

    private static String queryOf(String parameters) {
        StringBuilder all = new StringBuilder();
        json(Stream.of(parameters)).asMap().forEach((name, given) -> {
            for (JsonElement value : given.isJsonArray() ? given.getAsJsonArray() : List.of(given)) {
                all.append(and(name, value.getAsString()));
            }
        });
        return all.isEmpty() ? "" : query(all.toString());
    }

    private Stream<JsonObject> pages(String route, String parameters, String member) {
        return Answers.pages(read(route + "?limit=" + PAGE_SIZE + parameters), next -> read(next.getAsString()))
                .flatMap(page -> list(page, member));
    }

    JsonObject read(String target) {
        return json(send("GET", target));
    }

    private Stream<String> send(String method, String target) {
        return send(method, target, JsonNull.INSTANCE);
    }

    /** Sends a request, and returns the lines of its answer as they arrive. */
    private Stream<String> send(String method, String target, JsonElement body) {
        HttpRequest.Builder request = request(target).method(method, BodyPublishers.noBody());
        if (!body.isJsonNull()) {
            request.method(method, BodyPublishers.ofString(body.toString()))
                    .header(
                            "Content-Type",
                            method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
        }
        return send(request).body();
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(server + target)).header("Authorization", "Bearer " + token);
    }

    private static HttpResponse<Stream<String>> send(HttpRequest.Builder request) {
        HttpResponse<Stream<String>> response =
                CLIENT.sendAsync(request.build(), BodyHandlers.ofLines()).join();
        if (response.statusCode() >= 300) {
            JsonObject problem = json(response.body());
            throw new Refusal(
                    response.statusCode() + " " + text(problem, "kind"),
                    text(problem, "detail"),
                    Answers.lines(problem),
                    Answers.advice(problem));
        }
        return response;
    }

    private static JsonObject json(Stream<String> lines) {
        String body = lines.collect(joining("\n"));
        return body.isEmpty() ? new JsonObject() : JsonParser.parseString(body).getAsJsonObject();
    }

    private static String and(String parameter, String value) {
        return "&" + parameter + "=" + URLEncoder.encode(value, UTF_8);
    }

    private static String query(String parameters) {
        return "?" + parameters.substring(1);
    }
}
