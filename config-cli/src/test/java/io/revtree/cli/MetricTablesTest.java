package io.revtree.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.reconciler.Reconciler;
import io.revtree.server.AccessFile;
import io.revtree.server.GeneratedTables;
import io.revtree.server.RevtreeServer;
import io.revtree.server.ServerMetrics;
import io.revtree.server.TestServers;
import io.revtree.server.TokenFile;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual lists the meters that a server registers, with their types, tags and descriptions. */
class MetricTablesTest {

    private static final String PAGE = "docs/operations/metrics.md";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @AutoClose
    private final WebhookInbox inbox = new WebhookInbox();

    @Test
    @SuppressWarnings("try") // the gauges only have to be open
    void theTablesFollowFromTheMeters(@TempDir Path folder) throws IOException {
        Path access = Files.writeString(folder.resolve("access.yaml"), "rules: []");
        Path receivers = Files.writeString(
                folder.resolve("notify.yaml"),
                "{page: 'https://config.example', receivers: {ops: {url: '" + inbox.url("/")
                        + "', format: slack, events: halt}}}");
        RevtreeMetrics observer = new RevtreeMetrics(registry);
        try (KvStore store = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.builder(store).observer(observer).open(Network.getDefaultInstance());
                Reconciler push = Reconciler.builder(root, "push", "/adapters/*", Adapter.class)
                        .start(target -> {});
                ReconcilerMetrics reconcilers = new ReconcilerMetrics(root, registry);
                DeadlineMetrics deadlines = new DeadlineMetrics(root, registry);
                RevtreeServer server = TestServers.builder(root)
                        .tokens(new TokenFile(folder.resolve("tokens")))
                        .access(AccessFile.open(access, root))
                        .metrics(new ServerMetrics(registry))
                        .notifications(receivers)
                        .port(0)
                        .start()) {
            // Some meters are only registered by their first event.
            root.put("/adapters/a", Adapter.newBuilder().setId("a").build());
            observer.watchDelayed("main", new IOException());
            callGrpc(server);
            RunningCommand.await(
                    () -> Stream.of("revtree_server_grpc_calls", "revtree_reconcilers 1")
                            .allMatch(registry.scrape()::contains),
                    registry::scrape);

            Map<String, Meter.Id> meters = new TreeMap<>();
            registry.forEachMeter(meter -> meters.put(meter.getId().getName(), meter.getId()));
            assertThat(namesInSources())
                    .as("meters in the sources; this test must cause the first event of each")
                    .isNotEmpty()
                    .isSubsetOf(meters.keySet());
            tables(meters.values()).assertInPage(PAGE);

            // AlertRulesTest runs the rules, but only where promtool is installed.
            String page = Files.readString(Path.of("..", PAGE));
            assertThat(registry.scrape()).contains(found("revtree_\\w+", page));
            assertThat(found("(?<=\\$labels\\.)\\w+", page)).isSubsetOf("job", "instance", "reconciler", "receiver");
        }
    }

    /** Makes a call that the server refuses. That is enough for its timers, and quicker than starting a gRPC client. */
    private static void callGrpc(RevtreeServer server) throws IOException {
        HttpURLConnection call = (HttpURLConnection)
                server.uri().resolve("/revtree.v1.Tree/Get").toURL().openConnection();
        call.setRequestMethod("POST");
        call.setRequestProperty("Content-Type", "application/grpc");
        call.getResponseCode();
        call.disconnect();
    }

    private GeneratedTables tables(Iterable<Meter.Id> meters) {
        GeneratedTables tables = new GeneratedTables("Micrometer", "Prometheus", "type (tags)", "meaning");
        String scrape = registry.scrape();
        for (Meter.Id meter : meters) {
            String scraped = meter.getConventionName(registry.config().namingConvention())
                    + (meter.getType() == Meter.Type.COUNTER ? "_total" : "");
            assertThat(scrape).contains("# TYPE " + scraped + " ");
            String type = meter.getType().name().replace('_', ' ').toLowerCase(Locale.ROOT);
            String tags = GeneratedTables.code(meter.getTags().stream().map(Tag::getKey));
            tables.add(
                    tableOf(meter.getName()),
                    "`" + meter.getName() + "`",
                    "`" + scraped + "`",
                    tags.isEmpty() ? type : type + " (" + tags + ")",
                    Objects.requireNonNull(meter.getDescription(), meter.getName() + " has no description"));
        }
        return tables;
    }

    private static String tableOf(String meter) {
        return switch (meter.split("\\.", -1)[1]) {
            case "reconciler", "reconcilers" -> "reconcilers";
            case "deadlines", "unconfirmed" -> "deadlines";
            case "server" -> "server";
            default -> "tree";
        };
    }

    private static List<String> namesInSources() throws IOException {
        List<String> names = new ArrayList<>();
        for (String module : List.of("config-metrics", "config-server", "config-cli")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    String source = Files.readString(file);
                    if (source.contains("import io.micrometer.")) {
                        names.addAll(found("(?<=\")revtree\\.[\\w.]*\\w(?=\")", source));
                    }
                }
            }
        }
        return names;
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
