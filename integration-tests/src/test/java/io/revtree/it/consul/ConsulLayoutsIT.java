package io.revtree.it.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.revtree.Committed;
import io.revtree.ConfigEvent;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.internal.fault.UnreadableTreeException;
import io.revtree.it.Blobs;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A tree in Consul")
class ConsulLayoutsIT {

    private static final Voltha EMPTY = Voltha.getDefaultInstance();
    private static final String ODD_PREFIX = "/v1../%20~";
    private static final List<String> ODD_NAMES =
            List.of("v1../x", "\u00E9 \u4E2D", ".a//b..", "50%,2F?x=1&y#z", "\"\\<*:;");

    private final String tree = "layouts-" + UUID.randomUUID();
    private final String url = Stand.shared(Topology.CONSUL).url(tree);
    private final PlainConsul consul = PlainConsul.of(url);
    private KeyCheckingProxy proxy;

    @BeforeEach
    void start() {
        proxy = new KeyCheckingProxy(url);
    }

    @AfterEach
    void stop() {
        proxy.close();
    }

    private static Adapter adapter(String id) {
        return Adapter.newBuilder().setId(id).build();
    }

    /** Writes a small tree with the keys of release 0.1. */
    private void writeTreeOfRelease01(ConfigRoot root, KvStore made) {
        root.add("/adapters", adapter("first"));
        root.tag("v1../x");
        try (Stream<BlobId> ids = made.scanBlobs()) {
            made.readBlobs(ids.toList()).forEach((id, value) -> {
                String hex = id.toString();
                consul.set(tree + "/~blobs/" + hex.substring(0, 2) + "/" + hex.substring(2), value);
            });
        }
        Map<String, byte[]> refs = made.listRefs("");
        refs.forEach((name, value) -> consul.set(tree + "/~refs/" + name, value)); // names that need no escape
    }

    @ParameterizedTest(name = "on a server that refuses what newer versions refuse in keys: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("works with any names of branches and tags,")
    void worksWithAnyNames(boolean checksKeys) throws InterruptedException {
        String place = checksKeys ? proxy.url(tree + ODD_PREFIX) : url.replace(tree, tree + ODD_PREFIX);
        BlockingQueue<ConfigEvent> events = new LinkedBlockingQueue<>();
        try (KvStore store = KvStores.open(place);
                ConfigRoot root = ConfigRoot.create(store, EMPTY);
                KvStore second = KvStores.open(place);
                ConfigRoot other = ConfigRoot.load(second, EMPTY)) {
            root.watch("/**", events::add);
            other.add("/adapters", adapter("first"));
            assertThat(events.poll(1, TimeUnit.MINUTES)).isInstanceOf(Committed.class);

            ODD_NAMES.forEach(name -> {
                root.tag(name);
                root.branch(name, "main").add("/adapters", adapter("second"));
            });
            assertThat(root.tags()).containsOnlyKeys(ODD_NAMES);
            assertThat(other.branches()).hasSize(1 + ODD_NAMES.size()).containsKeys(ODD_NAMES.toArray(new String[0]));
            assertThat(other.at(ODD_NAMES.get(0)).exists("/adapters/first")).isTrue();
            assertThat(Maintenance.verify(root).faults()).isEmpty();

            ODD_NAMES.forEach(name -> root.deleteBranch(name, Duration.ZERO));
            root.prune(Retention.latestAndTagged().grace(Duration.ZERO));
            assertThat(root.collectGarbage().dead()).isPositive();
            assertThat(Maintenance.verify(root).faults()).isEmpty();
        }
    }

    @Test
    @DisplayName("of release 0.1 opens whole, and keeps its keys when it is edited")
    void ofRelease01OpensWhole() {
        try (KvStore made = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(made, EMPTY)) {
            writeTreeOfRelease01(root, made);
            try (KvStore store = KvStores.open(url);
                    ConfigRoot opened = ConfigRoot.load(store, EMPTY)) {
                assertThat(opened.log()).containsExactlyElementsOf(root.log().toList());
                assertThat(opened.at("v1../x").exists("/adapters/first")).isTrue();
                opened.add("/adapters", adapter("second"));
                opened.tag("v2");
                assertThat(Maintenance.verify(opened).faults()).isEmpty();
                assertThat(opened.collectGarbage().dead()).isZero();
            }
        }
        assertThat(consul.keys(tree + "/"))
                .contains("/~refs/tags/v2", "/~blobs/")
                .doesNotContain("/,");
        assertThat(consul.value(tree + "/~refs/meta")).isNotNull();
    }

    @Test
    @DisplayName(
            "of release 0.1 is refused with advice on a server that refuses its keys, and a copy of it works there")
    void ofRelease01IsRefusedWithAdvice() {
        try (KvStore made = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(made, EMPTY)) {
            writeTreeOfRelease01(root, made);
        }
        assertThatThrownBy(() -> KvStores.open(proxy.url(tree)))
                .isExactlyInstanceOf(StoreException.class)
                .message()
                .contains("invalid key name", "release 0.1", "revtree copy");
        try (KvStore from = KvStores.open(url);
                KvStore to = KvStores.open(proxy.url(tree + "-copy"))) {
            Maintenance.copy(from, to, progress -> {});
            try (ConfigRoot copy = ConfigRoot.load(to, EMPTY)) {
                assertThat(copy.exists("/adapters/first")).isTrue();
            }
        }
    }

    @Test
    @DisplayName("makes release 0.1 ask for a newer version, from the first write on")
    void makesRelease01AskForANewerVersion() {
        try (KvStore store = KvStores.open(url)) {
            assertThat(consul.keys(tree + "/")).as("what opening has written").isEmpty();
            store.writeBlobs(Blobs.of(0, 1, 10));
            byte[] meta = consul.value(tree + "/~refs/meta");
            assertThat(meta).isNotNull();
            try (KvStore release01 = KvStores.open("memory:")) {
                release01.compareAndSetRef("meta", null, meta);
                assertThatThrownBy(() -> ConfigRoot.load(release01, EMPTY))
                        .isInstanceOf(UnreadableTreeException.class)
                        .hasMessageContaining("use a newer version");
                assertThatThrownBy(() -> ConfigRoot.create(release01, EMPTY)).isInstanceOf(ConfigException.class);
            }
        }
    }

    @Test
    @DisplayName("is created once, also when this release and release 0.1 try at the same time")
    void isCreatedOnceByBothReleases() throws Exception {
        byte[] metaOfRelease01;
        try (KvStore made = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(made, EMPTY)) {
            assertThat(root.count("/adapters")).isZero();
            metaOfRelease01 = Objects.requireNonNull(made.readRef("meta"));
        }
        for (int round = 0; round < 30; round++) {
            String both = tree + "-" + round;
            CompletableFuture<Boolean> release01 = CompletableFuture.supplyAsync(
                    () -> consul.create(both + "/~refs/meta", metaOfRelease01), Thread.ofPlatform()::start);
            boolean created;
            try (KvStore store = KvStores.open(url.replace(tree, both));
                    ConfigRoot root = ConfigRoot.create(store, EMPTY)) {
                created = root.exists("/");
            } catch (ConfigException e) {
                created = false;
            }
            assertThat(created).as("round %s", round).isNotEqualTo(release01.get(1, TimeUnit.MINUTES));
            assertThat(consul.value(both + "/,refs/meta") != null).isEqualTo(created);
        }
    }

    @Test
    @DisplayName("beside a copy that release 0.1 wrote over its guard is refused until one of them is deleted")
    void besideACopyOfRelease01IsRefused() {
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.create(store, EMPTY)) {
            root.add("/adapters", adapter("first"));
        }
        try (KvStore made = KvStores.open("memory:");
                ConfigRoot root = ConfigRoot.create(made, EMPTY)) {
            writeTreeOfRelease01(root, made);
        }
        assertThatThrownBy(() -> KvStores.open(url))
                .isExactlyInstanceOf(StoreException.class)
                .message()
                .contains("two trees", "-recurse '" + tree + "/~'", "-recurse '" + tree + "/,'");
        consul.delete(tree + "/~");
        try (KvStore store = KvStores.open(url);
                ConfigRoot root = ConfigRoot.load(store, EMPTY)) {
            root.tag("v1");
            assertThat(root.exists("/adapters/first")).isTrue();
            assertThat(Maintenance.verify(root).faults()).isEmpty();
        }
        assertThat(consul.value(tree + "/~refs/meta")).as("the guard is back").isNotNull();
    }
}
