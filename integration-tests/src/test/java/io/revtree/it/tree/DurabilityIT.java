package io.revtree.it.tree;

import static io.revtree.it.Blobs.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.datastax.oss.driver.api.core.CqlSession;
import io.revtree.it.Blobs;
import io.revtree.it.StorePage;
import io.revtree.it.UrlOptions;
import io.revtree.it.cassandra.PlainSession;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Server;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills servers that have their engine's defaults, or the settings of the manual. Either they keep every acknowledged write, or the store
 * has warned when it opened. The servers of all other tests have durable settings.
 */
@Isolated("reads the log from System.err")
class DurabilityIT {

    private static final String REF = "heads/main";
    private static final int WRITES_MIN = 50;

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "ETCD", "CONSUL"})
    void aServerWithItsDefaultsLosesNothing(Topology topology) {
        assertDurable(topology, "");
    }

    @Test
    void postgresLosesNothingEvenIfItsOtherClientsCommitAsynchronously() {
        assertDurable(Topology.POSTGRES, "-c synchronous_commit=off -c wal_writer_delay=10s");
    }

    @Test
    void postgresWithoutFsyncIsReported() {
        try (Servers servers = start(Topology.POSTGRES, "-c fsync=off")) {
            assertThat(warnings(url(servers))).singleElement().asString().contains("fsync = on");
        }
    }

    @Test
    void redisWithItsDefaultsLosesWritesAndIsReported() {
        try (Servers servers = start(Topology.REDIS, "")) {
            assertThat(writesLostInAKill(servers)).isPositive();
            assertThat(warnings(url(servers))).singleElement().asString().contains("appendonly yes");
        }
    }

    @Test
    void redisWithTheDefaultSyncOfItsFileIsReported() {
        try (Servers servers = start(Topology.REDIS, "--appendonly yes")) {
            assertThat(warnings(url(servers))).singleElement().asString().contains("appendfsync everysec");
        }
    }

    @Test
    void redisAsInTheManualLosesNothing() {
        assertDurable(Topology.REDIS, StorePage.find("redis", "docker run .* redis-server (.*)"));
    }

    @Test
    void consulInDevelopmentModeLosesWritesAndIsReported() {
        try (Servers servers = start(Topology.CONSUL, "-dev -bootstrap-expect=0")) {
            assertThat(writesLostInAKill(servers)).isGreaterThanOrEqualTo(WRITES_MIN);
            assertThat(warnings(url(servers))).singleElement().asString().contains("-dev");
        }
    }

    /** The loss depends on the instant of the kill, so it is only printed. */
    @Test
    @Tag("full")
    void cassandraWithItsDefaultsIsReported() {
        try (Servers servers = start(Topology.CASSANDRA, "")) {
            System.out.println("Cassandra with its defaults has lost " + writesLostInAKill(servers) + " writes");
            assertThat(warnings(url(servers))).singleElement().asString().contains("commitlog_sync: batch");
        }
    }

    @Test
    @Tag("full")
    void cassandraAsInTheManualLosesNothing() {
        assertDurable(Topology.CASSANDRA, cassandraOfTheManual());
    }

    @Test
    @Tag("full")
    void cassandraWithoutLinearizableReadsIsReported() {
        String weak = " -Dcassandra.settings.paxos_variant=v2_without_linearizable_reads";
        try (Servers servers = start(Topology.CASSANDRA, cassandraOfTheManual() + weak)) {
            assertThat(warnings(url(servers))).singleElement().asString().contains("paxos_variant: v1 or v2");
        }
    }

    @Test
    void aKeyspaceWithoutACommitLogIsReported() {
        String url = url(Stand.shared(Topology.CASSANDRA)).replace("/revtree?", "/unlogged_writes?");
        try (CqlSession admin = PlainSession.open(url)) {
            admin.execute("CREATE KEYSPACE unlogged_writes WITH durable_writes = false"
                    + " AND replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            try {
                assertThat(warnings(url)).singleElement().asString().contains("durable_writes = true");
            } finally {
                admin.execute("DROP KEYSPACE unlogged_writes");
            }
        }
    }

    private static String cassandraOfTheManual() {
        return StorePage.find("cassandra", "docker run .* JVM_EXTRA_OPTS=\"([^\"]*)\"");
    }

    private static void assertDurable(Topology topology, String options) {
        try (Servers servers = start(topology, options)) {
            assertThat(writesLostInAKill(servers)).as("lost writes").isZero();
            assertThat(warnings(url(servers))).isEmpty();
        }
    }

    private static Servers start(Topology topology, String options) {
        Servers servers = Stand.start(topology, options.isEmpty() ? List.of() : List.of(options.split(" ")));
        assumeFalse(servers.nodes().isEmpty(), "no harm is done to servers that a user named");
        return servers;
    }

    private static String url(Servers servers) {
        return UrlOptions.with(servers.url("durability"), "connectTimeout=1m&requestTimeout=1m");
    }

    /** Returns the warnings about settings that the opening of a store logs. */
    private static List<String> warnings(String url) {
        PrintStream err = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            KvStores.open(url).close();
        } finally {
            System.setErr(err);
        }
        return log.toString(UTF_8)
                .lines()
                .filter(line -> line.contains("WARN io.revtree.store.settings"))
                .toList();
    }

    /** Counts in a ref, with a blob for each number. The writer goes on during the kill, since a pause would let the server catch up. */
    private static int writesLostInAKill(Servers servers) {
        Server server = servers.nodes().get(0);
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicBoolean killed = new AtomicBoolean();
        try (KvStore store = KvStores.open(url(servers))) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    () -> count(store, acknowledged, killed), task -> new Thread(task).start());
            Eventually.holds("the writer is under way", () -> acknowledged.get() >= WRITES_MIN || writer.isDone());
            assertThat(writer).isNotDone();
            server.kill();
            killed.set(true);
            server.start();
            assertThat(writer.handle((done, fault) -> fault == null || fault.getCause() instanceof StoreException)
                            .join())
                    .as("%s ends by the kill", writer)
                    .isTrue();
        }
        try (KvStore store = KvStores.open(url(servers))) {
            byte[] value = store.readRef(REF);
            int counted = value == null ? 0 : Math.min(acknowledged.get(), Integer.parseInt(new String(value, UTF_8)));
            return acknowledged.get()
                    - store.readBlobs(Blobs.of(0, counted, 1).keySet()).size();
        }
    }

    private static void count(KvStore store, AtomicInteger acknowledged, AtomicBoolean killed) {
        for (int n = 0; !killed.get(); n = acknowledged.incrementAndGet()) {
            if (!store.publish(Blobs.of(n, 1, 100), REF, n == 0 ? null : bytes("" + n), bytes("" + (n + 1)))) {
                return;
            }
        }
    }
}
