package io.revtree.it.cassandra;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.revtree.it.EmptyStore;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TcpRecorder;
import io.revtree.it.stand.Topology;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.RefSubscription;
import io.revtree.store.StoreUrl;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that reach the servers, although the user's configuration of the driver contradicts them. */
@DisplayName("Requests of the Cassandra store")
class CassandraRequestsIT {

    private static final String REF = "heads/main";
    private static final BlobId A = BlobId.of(1, 2, 3, 4);

    /** Driver configuration that would harm a store most. */
    private static final String CONFIGURATION = """
            datastax-java-driver {
              basic.request { consistency = ANY, serial-consistency = LOCAL_SERIAL, default-idempotence = true }
              advanced.retry-policy.class = "io.revtree.it.cassandra.RepeatingRetryPolicy"
              advanced.speculative-execution-policy {
                class = ConstantSpeculativeExecutionPolicy, max-executions = 3, delay = 20 milliseconds
              }
              advanced.connection.pool.local.size = 3
              advanced.request-tracker.classes = ["io.revtree.it.cassandra.StatementRecorder"]
              advanced.throttler.class = "io.revtree.it.cassandra.HoldingThrottler"
            }
            """;

    private final String shared = Stand.shared(Topology.CASSANDRA).url("requests-" + UUID.randomUUID());

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @SuppressWarnings("NullAway.Init") // set before each test
    private String url;

    @BeforeEach
    void configure() throws IOException {
        Path file = Files.writeString(folder.resolve("driver.conf"), CONFIGURATION);
        url = UrlOptions.with(shared, "config=" + file + "&requestTimeout=60s&connectTimeout=60s&pollInterval=20ms");
    }

    @ParameterizedTest(name = "serial={0}")
    @CsvSource({"global, SERIAL, QUORUM", "local, LOCAL_SERIAL, LOCAL_QUORUM"})
    @DisplayName("carry the consistency level of the store, and may be repeated unless they are conditional")
    void requestsCarryTheStoresConsistencyLevel(
            String reach, DefaultConsistencyLevel serial, DefaultConsistencyLevel quorum) {
        String keyspace = "requests_" + reach;
        StatementRecorder.STATEMENTS.clear();
        try (CqlSession admin = PlainSession.open(shared)) {
            try (KvStore store = KvStores.open(UrlOptions.with(Urls.withKeyspace(url, keyspace), "serial=" + reach))) {
                doAll(store);
            }
            admin.execute("DROP KEYSPACE " + keyspace);
        }

        Map<String, Statement<?>> seen = new HashMap<>();
        StatementRecorder.STATEMENTS.forEach(statement -> seen.put(StatementRecorder.cql(statement), statement));
        assertThat(seen.keySet().stream().map(cql -> cql.replaceAll("\\W.*", "")))
                .contains("CREATE", "SELECT", "INSERT", "UPDATE", "DELETE");
        assertThat(seen.keySet())
                .as("conditional statements")
                .filteredOn(cql -> isConditional(cql))
                .hasSize(4);
        seen.forEach((cql, statement) -> {
            assertThat(statement.isIdempotent()).as("idempotence of %s", cql).isNotNull();
            assertThat(statement.getConsistencyLevel())
                    .as("consistency of %s", cql)
                    .isNotNull();
            boolean note = cql.startsWith("INSERT") && cql.contains("revtree_trees");
            if (isConditional(cql)) {
                assertThat(statement.isIdempotent()).as(cql).isFalse();
                assertThat(statement.getExecutionProfileName()).as(cql).isEqualTo("revtree-conditional");
                assertThat(statement.getSerialConsistencyLevel())
                        .as(cql)
                        .isEqualTo(note ? ConsistencyLevel.SERIAL : serial);
                assertThat(statement.getConsistencyLevel()).as(cql).isEqualTo(note ? ConsistencyLevel.QUORUM : quorum);
            } else if (cql.contains("revtree_") && !cql.startsWith("CREATE")) {
                assertThat(statement.isIdempotent()).as(cql).isTrue();
                boolean value = cql.contains("value FROM " + keyspace + ".revtree_refs");
                assertThat(statement.getConsistencyLevel()).as(cql).isEqualTo(value ? serial : quorum);
            }
        });
    }

    private static boolean isConditional(String cql) {
        return cql.contains(" IF ") && !cql.startsWith("CREATE");
    }

    /** Calls every method of the store. */
    private static void doAll(KvStore store) {
        RefSubscription watch = store.watchRefs("", hint -> {});
        store.publish(Map.of(A, bytes("a")), REF, null, bytes("one"));
        Eventually.holds(
                "the store polls refs",
                () -> StatementRecorder.STATEMENTS.stream()
                        .anyMatch(statement -> StatementRecorder.cql(statement).contains("writetime")));
        watch.close();
        store.compareAndSetRef(REF, bytes("one"), bytes("two"));
        assertThat(store.readRef(REF)).isEqualTo(bytes("two"));
        assertThat(store.listRefs("")).hasSize(1);
        assertThat(store.readBlobs(List.of(A))).hasSize(1);
        try (Stream<BlobId> ids = store.scanBlobs()) {
            assertThat(ids).hasSize(1);
        }
        store.compareAndSetRef(REF, bytes("two"), null);
        store.deleteBlobs(List.of(A), store.moment());
    }

    @Test
    @DisplayName("wait when as many are under way as the option concurrency permits")
    void theConcurrencyOptionLimitsRequestsUnderWay() throws Exception {
        Map<BlobId, byte[]> blobs = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            blobs.put(BlobId.of(i, i, i, i), bytes("blob " + i));
        }
        EmptyStore.setUp(url);
        try (KvStore store = KvStores.open(UrlOptions.with(url, "concurrency=7"))) {
            Thread writer = new Thread(() -> store.writeBlobs(blobs));
            HoldingThrottler.begin();
            try {
                writer.start();
                Eventually.holds(
                        "the writer waits for the first requests",
                        () -> HoldingThrottler.count() >= 7 && writer.getState() == Thread.State.TIMED_WAITING);
                assertThat(HoldingThrottler.count()).isEqualTo(7);
            } finally {
                HoldingThrottler.end();
            }
            writer.join(TimeUnit.MINUTES.toMillis(2));
            assertThat(writer.isAlive()).isFalse();
            assertThat(store.readBlobs(blobs.keySet())).hasSize(100);
        }
    }

    @ParameterizedTest(name = "in a publish: {0}")
    @CsvSource({"false", "true"})
    @DisplayName("are sent once if they are conditional, and a lost answer gives an unknown outcome")
    void aRequestWhoseAnswerWasLostIsSentOnce(boolean publishes) throws Exception {
        String next = "next-" + UUID.randomUUID();
        int port = StoreUrl.parse(url).hosts(9042).get(0).port();
        try (TcpRecorder wire = new TcpRecorder(port);
                KvStore store = KvStores.open(url.replace(":" + port, ":" + wire.port()));
                CqlSession beside = PlainSession.open(shared)) {
            assertThat(store.compareAndSetRef(REF, null, bytes("one"))).isTrue();
            wire.loseAnswersTo(next);
            CompletableFuture<Throwable> fault = CompletableFuture.supplyAsync(
                    () -> catchThrowable(() -> {
                        if (publishes) {
                            store.publish(Map.of(A, bytes("a")), REF, bytes("one"), bytes(next));
                        } else {
                            store.compareAndSetRef(REF, bytes("one"), bytes(next));
                        }
                    }),
                    Thread.ofPlatform()::start);
            Eventually.holds("the request has been carried out", () -> next.equals(held(beside)));
            wire.cutWhatCarried(next);

            assertThat(fault.get(2, TimeUnit.MINUTES))
                    .isExactlyInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("may have been moved or not")
                    .hasMessageContaining(wire.end())
                    .hasMessageContaining("check the servers");
            wire.mend();
            Eventually.holds("the store reads the result", () -> Arrays.equals(store.readRef(REF), bytes(next)));
            store.writeBlobs(Map.of(A, bytes("a")));
            assertThat(wire.sent(next)).as("number of times that it was sent").isEqualTo(1);
        }
    }

    private @Nullable String held(CqlSession plain) {
        Row row = plain.execute(SimpleStatement.newInstance(
                                "SELECT blobAsText(value) FROM " + Urls.keyspace(url)
                                        + ".revtree_refs WHERE tree = ? AND name = ?",
                                StoreUrl.parse(url).option("tree", "default"),
                                REF)
                        .setConsistencyLevel(ConsistencyLevel.SERIAL))
                .one();
        return row == null ? null : row.getString(0);
    }
}
