package io.revtree.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Tags;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.revtree.ConfigRoot;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.ReconcilerStatus;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreUnavailableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scrapes of a process that only watches the reconcilers of another one. */
@Timeout(120)
class ReconcilerMetricsTest {

    private static final String COUNT = "revtree_reconcilers";

    private final KvStore store = KvStores.open("memory:");
    private final ConfigRoot worker = ConfigRoot.open(store, Network.getDefaultInstance());

    private volatile boolean isAway;

    /** Each read of the status has a thread of its own. */
    private final Set<Thread> reads = ConcurrentHashMap.newKeySet();

    private final ConfigRoot watcher = ConfigRoot.load((KvStore) Proxy.newProxyInstance(
            KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, (proxy, method, arguments) -> {
                if (Thread.currentThread().getName().equals("revtree-metrics")) {
                    reads.add(Thread.currentThread());
                }
                if (isAway) {
                    throw new StoreUnavailableException("the store is away");
                }
                return method.invoke(store, arguments);
            }));

    private final MockClock clock = new MockClock();
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
    private final ReconcilerMetrics metrics = new ReconcilerMetrics(watcher, registry, Tags.of("tree", "inventory"));

    @AfterEach
    void close() {
        isAway = false;
        metrics.close();
        watcher.close();
        worker.close();
        store.close();
    }

    private void add(String id) {
        worker.add("/adapters", Adapter.newBuilder().setId(id).build());
    }

    private Reconciler start(String name) {
        return Reconciler.builder(worker, name, "/adapters/*", Adapter.class).start(target -> {
            if (target.path().endsWith("broken")) {
                throw new PermanentFailure("it refuses");
            }
        });
    }

    /** Returns the values of the next scrape, by the name of the metric and that of the reconciler. */
    private Map<String, Double> scrape() {
        clock.add(StatusReader.SCRAPE);
        Map<String, Double> values = new HashMap<>();
        Pattern.compile("(?m)^(\\w+)\\{(?:reconciler=\"(\\w+)\",)?tree=\"inventory\"} (\\S+)$")
                .matcher(registry.scrape())
                .results()
                .forEach(line -> values.put(
                        line.group(2) == null ? line.group(1) : line.group(1) + " " + line.group(2),
                        Double.valueOf(line.group(3))));
        return values;
    }

    private Map<String, Double> scrapeUntil(Predicate<Map<String, Double>> condition) {
        Map<String, Double> values = scrape();
        while (!condition.test(values) && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            values = scrape();
        }
        return values;
    }

    private Map<String, Double> scrapeUntil(Map<String, Double> expected) {
        Map<String, Double> values = scrapeUntil(all -> all.entrySet().containsAll(expected.entrySet()));
        assertThat(values).containsAllEntriesOf(expected);
        return values;
    }

    private static Map<String, Double> push(int targets, int due, int failing, int paused, int running) {
        return Map.of(
                "revtree_reconciler_targets push", (double) targets,
                "revtree_reconciler_due push", (double) due,
                "revtree_reconciler_failing push", (double) failing,
                "revtree_reconciler_drifted push", 0.0,
                "revtree_reconciler_paused push", (double) paused,
                "revtree_reconciler_running push", (double) running,
                "revtree_reconciler_problem push", 0.0);
    }

    @Test
    void theGaugesFollowAReconcilerFromItsStartUntilItIsForgotten() {
        assertThat(scrapeUntil(Map.of(COUNT, 0.0))).hasSize(1);
        add("a");
        add("broken");
        try (Reconciler push = start("push")) {
            scrapeUntil(push(2, 1, 1, 0, 1));
            worker.reconcilers().pause(push.name(), "anna");
            scrapeUntil(push(2, 1, 1, 1, 1));
        }
        add("b");
        scrapeUntil(push(3, 2, 1, 1, 0));

        worker.reconcilers().forget("push");
        assertThat(scrapeUntil(values -> values.size() == 1)).containsOnlyKeys(COUNT);
        start("push").close();
        scrapeUntil(Map.of("revtree_reconciler_targets push", 3.0, COUNT, 1.0));
    }

    @Test
    void theAgeOfTheOldestDueTargetGrowsWhileNoInstanceRuns() {
        start("push").close();
        scrapeUntil(Map.of("revtree_reconciler_oldest_due_seconds push", 0.0));
        add("a");
        ReconcilerStatus status = worker.reconcilers().status("push");
        clock.add(Duration.ofMillis(Objects.requireNonNull(status.oldestDue()).toEpochMilli() - clock.wallTime()));
        clock.add(Duration.ofHours(1));
        assertThat(scrapeUntil(push(1, 1, 0, 0, 0)).get("revtree_reconciler_oldest_due_seconds push"))
                .isBetween(3_600.0, 4_000.0);
    }

    @Test
    void allValuesAreUnknownWhileTheStoreIsAway() {
        start("push").close();
        Map<String, Double> known = scrapeUntil(push(0, 0, 0, 0, 0));
        isAway = true;
        assertThat(scrapeUntil(values -> values.getOrDefault(COUNT, 0.0).isNaN()))
                .containsOnlyKeys(known.keySet())
                .allSatisfy((name, value) -> assertThat(value).as(name).isNaN());
        isAway = false;
        scrapeUntil(known);
    }

    @Test
    void aScrapeReadsTheStatusOnce() {
        start("push").close();
        start("audit").close();
        scrapeUntil(Map.of("revtree_reconciler_problem push", 0.0, "revtree_reconciler_problem audit", 0.0));
        int before = reads.size();
        scrape();
        assertThat(reads).hasSizeLessThanOrEqualTo(before + 1);
    }

    @Test
    void closingRemovesTheGauges() {
        start("push").close();
        scrapeUntil(push(0, 0, 0, 0, 0));
        metrics.close();
        assertThat(registry.getMeters()).isEmpty();
    }
}
