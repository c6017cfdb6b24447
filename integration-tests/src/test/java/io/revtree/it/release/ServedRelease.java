package io.revtree.it.release;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.Commit;
import io.revtree.ConfigRoot;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.server.RevtreeServer;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server of this build on the tree and the tokens that a release saved. Its clock stands still, and the random ids
 * of new commits are replaced by numbers, so that a conversation has the same answers in every run.
 */
final class ServedRelease implements AutoCloseable {

    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final Pattern PLACEHOLDER = Pattern.compile("<(id|transaction|etag|login) ?([^>]*)>");
    private static final Pattern ETAG = Pattern.compile("\"(?:ETag|etag)\":(\"(?:[^\"\\\\]|\\\\.)*\")");

    private final Release release;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final RevtreeMetrics metrics = new RevtreeMetrics(registry);
    private final KvStore store;
    private final ConfigRoot root;
    private final RevtreeServer server;
    private final Map<String, String> tokens = new HashMap<>();

    /** The names of new commits by their ids. */
    private final Map<String, String> names = new LinkedHashMap<>();

    private String etag = "";

    ServedRelease(Release release, Path folder) throws IOException {
        this.release = release;
        release.readLines("callers.txt").stream()
                .map(line -> line.split(" ", 2))
                .forEach(caller -> tokens.put(caller[0], caller[1]));
        // Only its owner can read a temporary file.
        Path hashes = Files.write(Files.createTempFile(folder, "tokens", ""), release.read("tokens"));
        TreeBackup engine = new RocksDbBackup();
        String tree = UUID.randomUUID().toString();
        engine.load(release.read(engine.file()), tree);
        store = KvStores.open(engine.url(tree));
        root = ConfigRoot.builder(store)
                .clock(Clock.fixed(NOW, ZoneOffset.UTC))
                .observer(metrics)
                .load();
        server = RevtreeServer.builder(root)
                .port(0)
                .tokens(new TokenFile(hashes))
                .metrics(new ServerMetrics(registry))
                .start();
    }

    /** Returns a client of a protocol, which is {@code http} or {@code grpc}. */
    Client client(String protocol) {
        return protocol.equals("http")
                ? new HttpScriptClient(server.uri())
                : new GrpcScriptClient(
                        server.uri(),
                        GrpcServices.read(release.read("services.binpb")),
                        root.head().schema().root());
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
                            default -> etag;
                        }));
    }

    /** Sends a request, and returns it with its answer, as a release records them. */
    JsonObject exchange(Client client, String line) throws IOException, InterruptedException {
        ScriptLine request = ScriptLine.parse(line, this);
        String text = client.send(request).toString();
        Matcher tag = ETAG.matcher(text);
        if (tag.find()) {
            etag = JsonParser.parseString(tag.group(1)).getAsString();
        }
        for (Commit head : root.branches().values()) {
            if (!head.time().isBefore(NOW)) {
                names.putIfAbsent(head.id().toString(), "<commit " + (names.size() + 1) + ">");
            }
        }
        for (Map.Entry<String, String> name : names.entrySet()) {
            text = text.replace(name.getKey(), name.getValue());
        }
        JsonElement answer = JsonParser.parseString(text);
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
            // Which calls of the store an operation needs is not promised.
            meter.getId()
                    .getTags()
                    .forEach(tag -> lines.add(name + " " + tag.getKey()
                            + (tag.getKey().equals("operation") ? "" : "=" + tag.getValue())));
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
        root.close();
        store.close();
    }
}
