package io.revtree.it.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.Rounds;
import io.revtree.RuleViolationException;
import io.revtree.Schema;
import io.revtree.it.Together;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.reconciler.Reconciler;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests of whole trees that depend on real servers, beyond the suites of the core's tests. */
@ParameterizedClass(name = "on {0}")
@MethodSource("topologies")
class TreeOnServersIT {

    private static final int RACES = 6;
    private static final Set<Topology> ONE_OF_EACH_ENGINE =
            Set.of(Topology.REDIS, Topology.CASSANDRA, Topology.CONSUL, Topology.ETCD, Topology.POSTGRES);
    private static final List<String> HOSTILE = List.of(
            "",
            " ",
            ".",
            "..",
            "../../../etc/passwd",
            "a/b",
            "{tag}",
            "%2F",
            "*",
            "**",
            "?x=1&y=2#z",
            "'; DROP TABLE blobs; --",
            "\u0000\u0001\u001f\u007f",
            "\r\nSET x y\r\n",
            "\ud83d\udd11 \u00e9 e\u0301 \u202eabc",
            "\uffff",
            "k".repeat(4_096));

    @Parameter
    @SuppressWarnings("NullAway.Init")
    Topology topology;

    private final String tree = "tree-" + UUID.randomUUID();

    /** Only a long run, or one that names its topologies, has more than one of each engine. */
    static Stream<Topology> topologies() {
        boolean areAllWanted = Boolean.getBoolean("revtree.it.long") || System.getProperty("revtree.it.only") != null;
        return Stream.of(Topology.values()).filter(topology -> areAllWanted || ONE_OF_EACH_ENGINE.contains(topology));
    }

    @Test
    @Tag("full")
    void aTreeContinuesAfterRestartsOfItsServersAndKeepsItsCommits() {
        assumeTrue(
                topology != Topology.CASSANDRA || Boolean.getBoolean("revtree.it.long"),
                "CassandraBusyIT restarts the node below a tree; two more starts belong to long runs");
        try (Servers servers = Stand.start(topology);
                KvStore store = KvStores.open(servers.url(tree));
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            root.add("/adapters", adapter("a", 0));
            int round = 0;
            for (Server server : servers.nodes()) {
                server.kill();
                server.start();
                int version = ++round;
                Eventually.holds("an update lands, perhaps twice", () -> {
                    root.update("/adapters/a", adapter("a", version));
                    return true;
                });
            }

            assertThat(root.refresh().get("/adapters/a")).isEqualTo(adapter("a", round));
            try (KvStore other = KvStores.open(servers.url(tree));
                    ConfigRoot again = ConfigRoot.load(other, Voltha.getDefaultInstance())) {
                assertThat(again.log())
                        .containsExactlyElementsOf(root.log().toList())
                        .hasSize(2 + round);
                assertThat(again.at("main~" + round).get("/adapters/a")).isEqualTo(adapter("a", 0));
            }
        }
    }

    @Test
    @Tag("full")
    void manyChildrenCanBeStoredAndFound() {
        int children = ONE_OF_EACH_ENGINE.contains(topology) ? 100_000 : Rounds.of(100_000);
        int removed = children * 7 / 9;
        String url = Stand.shared(topology).url(tree);
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            root.transactVoid(tx -> {
                for (int i = 0; i < children; i++) {
                    tx.add("/adapters", adapter(key(i), i));
                }
            });
            root.remove("/adapters/" + key(removed));
        }
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThat(root.count("/adapters")).isEqualTo(children - 1);
            Random random = new Random(1);
            for (int i = 0; i < 20; i++) {
                int number = random.nextInt(removed);
                assertThat(root.get("/adapters/" + key(number))).isEqualTo(adapter(key(number), number));
            }
            try (Stream<String> keys = root.keys("/adapters")) {
                assertThat(keys.filter(key -> key.compareTo(key(children / 2)) >= 0))
                        .hasSize(children / 2 - 1);
            }
            assertThat(root.at("main~1").count("/adapters")).isEqualTo(children);
        }
    }

    @Test
    void keysWithAMeaningToServersAreOrdinaryKeys() {
        String url = Stand.shared(topology).url(tree);
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            HOSTILE.forEach(key -> root.add("/adapters", adapter(key, 1)));
            root.tag("hostile");
            root.branch("side {x} *", root.name());
        }
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            for (String key : HOSTILE) {
                assertThat(root.get("/adapters/" + encoded(key))).isEqualTo(adapter(key, 1));
            }
            assertThat(root.branches()).containsOnlyKeys("main", "side {x} *");
            HOSTILE.forEach(key -> root.remove("/adapters/" + encoded(key)));
            assertThat(root.count("/adapters")).isZero();
            assertThat(root.at("hostile").count("/adapters")).isEqualTo(HOSTILE.size());
        }
    }

    @Test
    void ofANewReferenceAndTheRemovalOfItsTargetExactlyOneLands() {
        String url = Stand.shared(topology).url(tree);
        Schema schema = Schema.builder(Voltha.getDefaultInstance())
                .refersTo("sample.Adapter.vendor", "/adapters")
                .build();
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.builder(store, schema).create(Voltha.getDefaultInstance());
                KvStore otherStore = KvStores.open(url);
                ConfigRoot other = ConfigRoot.load(otherStore)) {
            for (int round = 0; round < RACES; round++) {
                String target = key(round);
                root.add("/adapters", adapter(target, 0));
                other.refresh();
                ConfigTransaction reference = root.begin();
                reference.add(
                        "/adapters",
                        Adapter.newBuilder()
                                .setId("to-" + target)
                                .setVendor(target)
                                .build());
                ConfigTransaction removal = other.begin();
                removal.remove("/adapters/" + target);
                AtomicInteger refused = new AtomicInteger();

                Together.forEach(List.of(reference, removal), edits -> {
                    try {
                        edits.commit();
                    } catch (RuleViolationException e) {
                        refused.incrementAndGet();
                    }
                });

                ConfigSnapshot after = root.refresh();
                assertThat(refused).hasValue(1);
                assertThat(after.exists("/adapters/to-" + target)).isEqualTo(after.exists("/adapters/" + target));
            }
        }
    }

    @Test
    void aReconcilerAppliesChangesAndItsSuccessorKnowsWhatWasApplied() throws InterruptedException {
        String url = Stand.shared(topology).url(tree);
        List<String> calls = new CopyOnWriteArrayList<>();
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, Voltha.getDefaultInstance())) {
            root.transactVoid(tx -> List.of("a", "b", "c").forEach(id -> tx.add("/adapters", adapter(id, 0))));
            reconcile(root, calls);
        }
        assertThat(calls).containsExactlyInAnyOrder("push /adapters/a", "push /adapters/b", "push /adapters/c");
        calls.clear();
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            root.update("/adapters/a", adapter("a", 1));
            root.remove("/adapters/b");
            assertThat(root.reconcilers().status("push").due()).isEqualTo(2);
            reconcile(root, calls);
        }
        assertThat(calls).containsExactlyInAnyOrder("push /adapters/a", "wipe /adapters/b");
    }

    /** Runs an instance until the head has arrived. */
    private static void reconcile(ConfigRoot root, List<String> calls) throws InterruptedException {
        try (Reconciler push = Reconciler.builder(root, "push", "/adapters/*", Adapter.class)
                .start(target -> calls.add((target.isRemoved() ? "wipe " : "push ") + target.path()))) {
            assertThat(root.reconcilers()
                            .await("push", "main", Duration.ofMinutes(2))
                            .isComplete())
                    .as(push::problem)
                    .isTrue();
        }
    }

    private static String encoded(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String key(int number) {
        return String.format("%06d", number);
    }

    private static Adapter adapter(String id, int version) {
        return Adapter.newBuilder().setId(id).setVersion("version " + version).build();
    }
}
