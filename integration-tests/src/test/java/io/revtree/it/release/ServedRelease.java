package io.revtree.it.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.it.stand.Eventually;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.server.AccessFile;
import io.revtree.server.RevtreeServer;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server of this build on the tree and the tokens that a release saved. Its clock stands still, and the random ids
 * of new commits are replaced by numbers, so that a conversation has the same answers in every run.
 */
final class ServedRelease implements AutoCloseable {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("<(id|transaction|etag|change|schema|sealed|call|login) ?([^>]*)>");
    private static final Pattern ETAG = Pattern.compile("\"(?:ETag|etag)\":(\"(?:[^\"\\\\]|\\\\.)*\")");
    private static final Pattern SENT_BACK = Pattern.compile("\"@?(change|schema|sealed)(?:_id)?\":\"([^\"]+)\"");

    private final Release release;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final RevtreeMetrics metrics = new RevtreeMetrics(registry);
    private final KvStore offered = new PredictableStore();
    private final ConfigRoot root;
    private final ReconcilerMetrics reconcilers;
    private final DeadlineMetrics deadlines;
    private final RevtreeServer server;
    private final Map<String, String> tokens = new HashMap<>();

    /** The new commits, in the order in which they appeared. */
    private final List<Commit> commits = new ArrayList<>();

    /** The last value of each kind that clients send back, by its placeholder. */
    private final Map<String, String> received = new HashMap<>();

    /** Starts the server on a store, which stays open, with or without the release's access file. */
    ServedRelease(Release release, KvStore store, Clock clock, boolean hasAccessFile, Path folder) throws IOException {
        this.release = release;
        release.readLines("callers.txt").stream()
                .map(line -> line.split(" ", 2))
                .forEach(caller -> tokens.put(caller[0], caller[1]));
        root = release.builder(store, folder).clock(clock).observer(metrics).load();
        reconcilers = new ReconcilerMetrics(root, registry);
        deadlines = new DeadlineMetrics(root, registry);
        RevtreeServer.Builder builder = RevtreeServer.builder(root)
                .port(0)
                .tokens(new TokenFile(release.privateCopy("tokens", folder)))
                .store(offered)
                .metrics(new ServerMetrics(registry));
        if (hasAccessFile) {
            builder.access(AccessFile.open(release.folder().resolve("access.yaml"), root));
        }
        server = builder.start();
        Eventually.holds(
                "the server runs the reconcilers for agents",
                () -> root.reconcilers().list().stream()
                        .allMatch(status -> status.notFetched() == null || status.instance() != null));
    }

    /** Starts the server for a conversation, with the access file if the name of the conversation says so. */
    static ServedRelease of(Release release, String conversation, KvStore store, Path folder) throws IOException {
        return new ServedRelease(release, store, Release.CLOCK, conversation.endsWith("-access"), folder);
    }

    /** Returns a client for a conversation, which is in HTTP unless its name begins with {@code grpc}. */
    Client client(String conversation) {
        return !conversation.startsWith("grpc")
                ? new HttpScriptClient(server.uri())
                : new GrpcScriptClient(
                        server.uri(),
                        GrpcServices.read(release.read("services.binpb")),
                        root.head().schema().root());
    }

    URI uri() {
        return server.uri();
    }

    ConfigRoot root() {
        return root;
    }

    String token(String caller) {
        return tokens.getOrDefault(caller, "unknown");
    }

    /** Fills in the placeholders of a request. */
    String expand(String line) {
        return PLACEHOLDER
                .matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "id" -> root.at(found.group(2)).commit().id().toString();
                            case "transaction" ->
                                root.at(found.group(2)).commit().transactionId().toString();
                            case "login" -> server.loginUri("dora").getRawQuery();
                            default -> received.getOrDefault(found.group(1), "");
                        }));
    }

    /** Sends a request, and returns it with its answer, as a release records them. */
    JsonObject exchange(Client client, String line) throws IOException, InterruptedException {
        ScriptLine request = ScriptLine.parse(line, this);
        String text = client.send(request).toString();
        Matcher tag = ETAG.matcher(text);
        if (tag.find()) {
            received.put("etag", JsonParser.parseString(tag.group(1)).getAsString());
        }
        // Only the first: a review also has the change ids of earlier approvals.
        Matcher value = SENT_BACK.matcher(text);
        if (value.find()) {
            received.put(value.group(1), value.group(2));
        }
        for (Commit head : root.branches().values()) {
            if (!head.time().isBefore(Release.CLOCK.instant()) && !commits.contains(head)) {
                commits.add(head);
            }
        }
        for (int i = 0; i < commits.size(); i++) {
            text = text.replace(commits.get(i).id().toString(), "<commit " + (i + 1) + ">")
                    .replace(commits.get(i).transactionId().toString(), "<transaction " + (i + 1) + ">");
        }
        JsonElement answer = JsonParser.parseString(text);
        if (answer.getAsJsonObject().get("body") instanceof JsonObject call
                && call.has("wanted")
                && call.has("number")) {
            received.put("call", call.get("number").getAsString());
        }
        JsonComparison.hideProse(answer);
        JsonComparison.free(answer, request.free());
        JsonObject exchange = new JsonObject();
        exchange.addProperty("request", line);
        exchange.add("answer", answer);
        return exchange;
    }

    /** Returns the names of the metrics so far, in Micrometer and in Prometheus, and their tags. */
    SortedSet<String> metrics() {
        metrics.watchDelayed("main", new IllegalStateException("to be counted"));
        SortedSet<String> lines = new TreeSet<>();
        for (Meter meter : registry.getMeters()) {
            String name = meter.getId().getName();
            lines.add(name + " " + meter.getId().getType());
            // Which calls of the store an operation needs is not promised, nor how long a forgotten reconciler has
            // gauges.
            meter.getId()
                    .getTags()
                    .forEach(tag -> lines.add(name + " " + tag.getKey()
                            + (tag.getKey().matches("operation|reconciler") ? "" : "=" + tag.getValue())));
        }
        registry.scrape()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line -> lines.add(line.split("[ {]", 2)[0]));
        return lines;
    }

    @Override
    public void close() {
        server.close();
        deadlines.close();
        reconcilers.close();
        root.close();
        offered.close();
    }
}
