package io.revtree.service.client;

import com.google.gson.JsonObject;
import io.revtree.CommitId;
import io.revtree.FaultKind;
import io.revtree.ReconcilerException;
import io.revtree.service.ReconcilerReads;
import io.revtree.service.json.ReconcilerJson;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reconcilers of a server's tree, read from the JSON of {@link ReconcilerJson}. Thread-safe.
 *
 * @param connection the connection to the server
 * @param answers reads the nodes in changes
 */
record RemoteReconcilers(Connection connection, Answers answers) implements Reconcilers {

    private static final String ROUTE = "/v1/reconcilers";

    /** The greatest page that a server gives. */
    private static final int PAGE_MAX = 1_000;

    @Override
    public List<ReconcilerStatus> list() {
        return items(ApiRequest.get(ROUTE), RemoteReconcilers::readStatus);
    }

    @Override
    public ReconcilerStatus status(String name) {
        return connection.json(request("GET", name, ""), RemoteReconcilers::readStatus);
    }

    @Override
    public List<TargetStatus> targets(String name, TargetQuery query) {
        List<TargetStatus> all = new ArrayList<>();
        String after = query.after();
        while (true) {
            int limit = Math.min(query.limit() - all.size(), PAGE_MAX);
            ApiRequest request = request("GET", name, "/targets")
                    .with("below", query.below())
                    .flag("pending", query.isPendingOnly())
                    .with("after", after)
                    .with("limit", limit);
            List<TargetStatus> page = items(request, RemoteReconcilers::readTarget);
            all.addAll(page);
            if (page.size() < limit || all.size() >= query.limit()) {
                return all;
            }
            after = page.get(page.size() - 1).path();
        }
    }

    @Override
    public @Nullable TargetStatus target(String name, String path) {
        try {
            return connection.json(
                    request("GET", name, "/target").with("path", path).with("changes", 0),
                    RemoteReconcilers::readTarget);
        } catch (ReconcilerException e) {
            var unused = status(name); // throws if the reconciler is the one that is missing
            return null;
        }
    }

    @Override
    public Unsent unsent(String name, String path) {
        return connection.json(
                request("GET", name, "/target").with("path", path).with("changes", "all"),
                answer -> new Unsent(answers.changes(answer).shown(), Answers.texts(answer, "changed_reads")));
    }

    @Override
    public List<Arrival> arrivals(String name, List<String> revisions) {
        List<Arrival> all = new ArrayList<>();
        for (int from = 0; from < revisions.size(); from += ReconcilerReads.REVISIONS_MAX) {
            List<String> part =
                    revisions.subList(from, Math.min(revisions.size(), from + ReconcilerReads.REVISIONS_MAX));
            all.addAll(items(request("GET", name, "/arrivals").withEach("rev", part), RemoteReconcilers::readArrival));
        }
        return all;
    }

    @Override
    public long retry(String name, String path) {
        return connection.json(
                request("POST", name, "/retry").with("path", path), answer -> Answers.number(answer, "retried"));
    }

    @Override
    public long retryAll(String name) {
        return connection.json(
                request("POST", name, "/retry").flag("all", true), answer -> Answers.number(answer, "retried"));
    }

    /** Pauses a reconciler in the name of the token's owner, whatever the author is. */
    @Override
    public void pause(String name, String author) {
        send(request("POST", name, "/pause"));
    }

    @Override
    public void resume(String name) {
        send(request("POST", name, "/resume"));
    }

    @Override
    public void forget(String name) {
        send(request("DELETE", name, ""));
    }

    private ApiRequest request(String method, String name, String below) {
        // Any other text could lead to another route, at the server or at a proxy.
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new ReconcilerException(
                    FaultKind.NOT_FOUND, "there is no reconciler with such a name; revtree status lists all");
        }
        return new ApiRequest(method, ROUTE + "/" + name + below);
    }

    private void send(ApiRequest request) {
        var unused = connection.send(request, "application/json", response -> true);
    }

    private <T> List<T> items(ApiRequest request, Function<JsonObject, T> read) {
        return connection.json(request, answer -> Answers.list(answer, "items", read));
    }

    private static ReconcilerStatus readStatus(JsonObject status) {
        return new ReconcilerStatus(
                Answers.text(status, "name"),
                Answers.text(status, "pattern"),
                Answers.text(status, "branch"),
                commit(status, "commit"),
                Answers.number(status, "targets"),
                Answers.number(status, "due"),
                Answers.number(status, "failing"),
                Answers.number(status, "drifted"),
                time(status, "oldest_due"),
                Answers.textOrNull(status, "paused"),
                Answers.textOrNull(status, "instance"),
                time(status, "last_seen"),
                Answers.textOrNull(status, "problem"));
    }

    private static TargetStatus readTarget(JsonObject target) {
        return new TargetStatus(
                Answers.text(target, "path"),
                TargetStatus.State.valueOf(Answers.text(target, "state")),
                Answers.member(target, "removed").getAsBoolean(),
                commit(target, "applied_commit"),
                time(target, "applied_at"),
                time(target, "due_since"),
                (int) Answers.number(target, "attempts"),
                Answers.textOrNull(target, "error"),
                time(target, "next_try"),
                time(target, "last_attempt"));
    }

    private static Arrival readArrival(JsonObject arrival) {
        return new Arrival(
                CommitId.parse(Answers.text(arrival, "commit")),
                Answers.member(arrival, "on_branch").getAsBoolean(),
                Answers.number(arrival, "targets"),
                Answers.number(arrival, "waiting"),
                Answers.number(arrival, "failing"),
                commit(arrival, "taken_back_by"));
    }

    private static @Nullable CommitId commit(JsonObject object, String name) {
        return object.has(name) ? CommitId.parse(Answers.text(object, name)) : null;
    }

    private static @Nullable Instant time(JsonObject object, String name) {
        return object.has(name) ? Instant.parse(Answers.text(object, name)) : null;
    }
}
