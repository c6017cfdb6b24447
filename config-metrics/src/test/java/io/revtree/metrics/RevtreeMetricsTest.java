package io.revtree.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.MergeConflictException;
import io.revtree.Registration;
import io.revtree.Retention;
import io.revtree.RuleViolationException;
import io.revtree.examples.access.Adapter;
import io.revtree.examples.access.Network;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Metrics of a tree in use. */
class RevtreeMetricsTest {

    private static final String ADAPTER = "/adapters/a";

    private final KvStore store = KvStores.open("memory:");

    @AfterEach
    void close() {
        store.close();
    }

    private ConfigRoot open(MeterRegistry registry) {
        return ConfigRoot.builder(store)
                .observer(new RevtreeMetrics(registry, Tags.of("tree", "inventory")))
                .open(Network.getDefaultInstance());
    }

    private static Adapter adapter(String vendor) {
        return Adapter.newBuilder().setId("a").setVendor(vendor).build();
    }

    /** Makes two commits, a merged one and a conflict, and cleans up. */
    private static void use(ConfigRoot root) {
        root.put(ADAPTER, adapter("first"));
        try (ConfigTransaction conflicting = root.begin();
                ConfigTransaction merging = root.begin()) {
            root.put(ADAPTER, adapter("second"));
            merging.put("/adapters/b", adapter("b").toBuilder().setId("b").build());
            merging.commit();
            conflicting.put(ADAPTER, adapter("third"));
            assertThatThrownBy(conflicting::commit).isInstanceOf(MergeConflictException.class);
        }
        root.prune(Retention.lastCommits(2));
        root.collectGarbage();
    }

    private static long commits(MeterRegistry registry, String outcome) {
        return registry.get("revtree.commits").tag("outcome", outcome).timer().count();
    }

    @Test
    void commitsAndConflictsAreCounted() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (ConfigRoot root = open(registry)) {
            use(root);
            assertThat(commits(registry, "committed")).isEqualTo(2);
            assertThat(commits(registry, "merged")).isEqualTo(1);
            assertThat(commits(registry, "conflict")).isEqualTo(1);
            assertThat(registry.get("revtree.conflicts").counter().count()).isEqualTo(1);
            assertThat(registry.get("revtree.commit.tries").summary().count()).isEqualTo(4);
            assertThat(registry.get("revtree.commits.kept").gauge().value()).isEqualTo(2);
            assertThat(registry.get("revtree.objects.kept").gauge().value()).isPositive();
        }
    }

    @Test
    void commitsThatChecksRefuseAreCountedButNotTheirPreviews() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (ConfigRoot root = ConfigRoot.builder(store)
                .observer(new RevtreeMetrics(registry))
                .check((commit, out) -> commit.changed(ADAPTER).forEach(node -> {
                    out.add(node.path(), "", "frozen", "it is frozen");
                    out.add(node.path(), "", "reserved", "it is reserved");
                }))
                .open(Network.getDefaultInstance())) {
            assertThat(root.prepare(tx -> tx.put(ADAPTER, adapter("first")))
                            .preview()
                            .violationCount())
                    .isEqualTo(2);
            assertThatThrownBy(() -> root.put(ADAPTER, adapter("first"))).isInstanceOf(RuleViolationException.class);
            assertThat(registry.get("revtree.check.refusals").counter().count()).isEqualTo(1);
            assertThat(commits(registry, "refused")).isEqualTo(1);
        }
    }

    @Test
    void callsOfTheStoreAreTimed() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (ConfigRoot root = open(registry)) {
            root.put(ADAPTER, adapter("first"));
            Timer publishing = registry.get("revtree.store.calls")
                    .tags("operation", "publish", "outcome", "success", "tree", "inventory")
                    .timer();
            assertThat(publishing.count()).isEqualTo(2); // the first one created the tree
            store.close();
            assertThatThrownBy(root::refresh).hasMessageContaining("closed");
            assertThat(registry.get("revtree.store.calls")
                            .tags("operation", "read_ref", "outcome", "store")
                            .timer()
                            .count())
                    .isEqualTo(1);
        }
    }

    @Test
    void aListenerThatFailsOrFallsBehindIsSeen() throws Exception {
        MeterRegistry registry = new SimpleMeterRegistry();
        CountDownLatch second = new CountDownLatch(2);
        try (ConfigRoot root = open(registry);
                Registration watch = root.watch("/adapters/*", event -> {
                    second.countDown();
                    throw new IllegalStateException("fails on purpose");
                })) {
            assertThat(watch).isNotNull();
            root.put(ADAPTER, adapter("first"));
            root.put(ADAPTER, adapter("second"));
            second.await();
            assertThat(registry.get("revtree.failures")
                            .tag("where", "listener")
                            .counter()
                            .count())
                    .isPositive();
            assertThat(registry.get("revtree.listeners.behind").gauge().value()).isZero();
        }
    }
}
