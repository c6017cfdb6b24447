package io.revtree.it.redis;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.revtree.it.Blobs;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Topology;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.StoreException;
import io.revtree.store.UnknownOutcomeException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

@DisplayName("Redis store that waits for the append-only files of a master and its replica")
@Tag("full")
class AppendOnlyFilesIT extends RedisServerTestBase {

    private static final String REF = "heads/main";
    private static final Map<BlobId, byte[]> BLOBS = Blobs.of(0, 3, 1_500);

    AppendOnlyFilesIT() {
        super(Topology.REDIS_SENTINEL);
    }

    @BeforeAll
    void knowTheCommand() {
        try (Jedis raw = raw(master())) {
            String version = raw.info("server").replaceAll("(?s).*redis_version:([0-9.]+).*", "$1");
            assumeTrue(
                    !version.matches("[0-6]\\..*|7\\.[01]\\..*"),
                    "ack=aof:N needs Redis 7.2 or newer, and this one is " + version);
        }
        switchOn(replica());
    }

    @AfterEach
    void syncAlways() {
        for (Server node : new Server[] {master(), replica()}) {
            configure(node, "appendfsync", "always");
            switchOn(node);
        }
    }

    /** Rewrites the append-only file and waits until it is in use. */
    private static void switchOn(Server node) {
        configure(node, "appendonly", "yes");
        Eventually.holds("the file is written", () -> {
            try (Jedis raw = raw(node)) {
                String info = raw.info("persistence");
                return info.contains("aof_rewrite_in_progress:0") && info.contains("aof_rewrite_scheduled:0");
            }
        });
    }

    private Server master() {
        return nodes().get(isMaster(nodes().get(0)) ? 0 : 1);
    }

    private Server replica() {
        return nodes().get(isMaster(nodes().get(0)) ? 1 : 0);
    }

    private static boolean isMaster(Server node) {
        try (Jedis raw = raw(node)) {
            return raw.info("replication").contains("role:master");
        }
    }

    /** Returns the URL of a new tree. */
    private String url(String client, String ack) {
        return UrlOptions.with(UrlOptions.with(url(), "client=" + client), "ack=" + ack);
    }

    /** Returns the URL with a timeout of 2 s instead of 5, for files that are never written. */
    private KvStore openWithShortTimeout(String url) {
        return open(UrlOptions.with(url, "requestTimeout=4s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a user with the documented rights gets every write acknowledged, in one script and in several")
    void everyWriteIsAcknowledgedToAUserWithTheDocumentedRights(String client) {
        try (Jedis raw = raw(master())) {
            raw.aclSetUser("keeper", "on", ">geheim");
            raw.aclSetUser("keeper", RIGHTS);
        }
        String mine = "redis://keeper:geheim@" + master().host() + ":" + master().port() + "/mine?client=" + client;
        for (String ack : new String[] {"aof:1", "aof:2"}) {
            KvStore store = open(UrlOptions.with(mine, "ack=" + ack));
            byte[] held = store.readRef(REF);
            assertThat(store.publish(BLOBS, REF, held, bytes("one"))).isTrue();
            assertThat(store.publish(Blobs.of(3, 3_000, 1_500), REF, bytes("one"), bytes("two")))
                    .isTrue();
            assertThat(store.compareAndSetRef(REF, bytes("two"), bytes("three")))
                    .isTrue();
            store.writeBlobs(Blobs.of(4_000, 3, 1_500));
            store.deleteBlobs(BLOBS.keySet(), store.moment());
            assertThat(store.readRef(REF)).isEqualTo(bytes("three"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a write waits until the file is synced, which may happen only once a second")
    void aWriteWaitsUntilTheFileIsOnDisk(String client) {
        String url = url(client, "aof:1");
        configure(master(), "appendfsync", "everysec");
        assertThat(open(url).publish(BLOBS, REF, null, bytes("one"))).isTrue();

        KvStore store = openWithShortTimeout(url);
        configure(master(), "appendfsync", "no");
        assertThatThrownBy(() -> store.compareAndSetRef(REF, bytes("one"), bytes("two")))
                .as("a file that the system syncs at any time")
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("ack=aof:1")
                .hasMessageContaining("appendfsync always");
        assertThat(store.readRef(REF)).isEqualTo(bytes("two"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a server without an append-only file is refused, and switching it off makes outcomes unknown")
    void aServerWithoutTheFileIsRefused(String client) {
        String url = url(client, "aof:1");
        KvStore patient = open(url);
        KvStore store = openWithShortTimeout(url);
        assertThat(patient.publish(BLOBS, REF, null, bytes("one"))).isTrue();
        configure(master(), "appendonly", "no");

        assertThatThrownBy(() -> open(url(client, "aof:1")))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("ack=aof:1")
                .hasMessageContaining("Redis 7.2 or newer with appendonly yes");
        assertThatThrownBy(() -> store.compareAndSetRef(REF, bytes("one"), bytes("two")))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("ack=aof:1")
                .hasMessageContaining("appendonly is disabled")
                .hasMessageContaining("appendonly yes");
        assertThat(store.readRef(REF)).isEqualTo(bytes("two"));

        switchOn(master());
        assertThat(patient.compareAndSetRef(REF, bytes("two"), bytes("three"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a replica counts only if it has its own append-only file")
    void replicasWithAFileAreCounted(String client) {
        String url = url(client, "aof:2");
        KvStore store = openWithShortTimeout(url);
        assertThat(open(url).publish(BLOBS, REF, null, bytes("one"))).isTrue();
        configure(replica(), "appendonly", "no");

        assertThatThrownBy(() -> store.publish(Blobs.of(3, 3, 100), REF, bytes("one"), bytes("two")))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("ack=aof:2")
                .hasMessageContaining("[1, 0]");
        assertThat(store.readRef(REF)).isEqualTo(bytes("two"));
        assertThat(store.compareAndSetRef(REF, bytes("one"), bytes("three")))
                .as("a client that did not write waits for nobody")
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lettuce", "jedis"})
    @DisplayName("a write on fewer servers than requested has an unknown outcome")
    void tooFewServersWithAFileAreRefused(String client) {
        assertThatThrownBy(() -> openWithShortTimeout(url(client, "aof:3")).compareAndSetRef(REF, null, bytes("one")))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("ack=aof:3")
                .hasMessageContaining("[1, 1]");
    }
}
