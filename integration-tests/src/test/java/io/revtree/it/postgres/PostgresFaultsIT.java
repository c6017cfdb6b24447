package io.revtree.it.postgres;

import static io.revtree.it.Blobs.bytes;
import static io.revtree.it.postgres.PlainPostgres.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.revtree.ConfigRoot;
import io.revtree.Maintenance;
import io.revtree.Retention;
import io.revtree.it.Blobs;
import io.revtree.it.BusyTree;
import io.revtree.it.EmptyStore;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Servers;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.TcpGate;
import io.revtree.it.stand.Topology;
import io.revtree.sample.Adapter;
import io.revtree.sample.Voltha;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import io.revtree.store.postgres.PostgresStoreProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("PostgreSQL store, servers that fail")
class PostgresFaultsIT {

    private static final String PATIENT = "connectTimeout=1m&requestTimeout=2m";

    private final String tree = "t" + UUID.randomUUID().toString().replace("-", "");

    private String url() {
        return UrlOptions.with(Stand.shared(Topology.POSTGRES).url(tree), PATIENT);
    }

    @Test
    void aStandbyIsRefusedUntilItIsPromotedAndThenHasEveryAcknowledgedCommit() throws Exception {
        try (Servers pair = Stand.start(Topology.POSTGRES_STANDBY)) {
            assumeFalse(pair.nodes().isEmpty(), "the servers are the user's own, and no harm is done to them");
            String url = UrlOptions.with(pair.url(tree), PATIENT);
            assertThatACancelledWaitForTheStandbyIsReported(pair, url);
            assertThatStandbyIsRefused(PlainPostgres.at(url, pair.nodes().get(1).port()));

            try (BusyTree busy = new BusyTree(UrlOptions.with(url, "tree=busy"))) {
                busy.awaitProgress("the start");
                PlainPostgres.failOver(pair);
                busy.awaitProgress("the failover");
                busy.check();
            }
        }
    }

    private static void assertThatStandbyIsRefused(String standby) {
        Eventually.holds("the standby is refused, and not merely slow", () -> {
            assertThatThrownBy(() -> KvStores.open(UrlOptions.with(standby, "requestTimeout=1s"))
                            .close())
                    .hasMessageContaining("is a standby");
            StoreUrl brief = StoreUrl.parse("postgresql:?requestTimeout=500ms");
            assertThatThrownBy(() -> PostgresStoreProvider.open(brief, PlainPostgres.dataSource(standby))
                            .close())
                    .hasMessageContaining("is a standby");
            return true;
        });
    }

    private static void assertThatACancelledWaitForTheStandbyIsReported(Servers pair, String url) {
        String primary = PlainPostgres.at(url, pair.nodes().get(0).port());
        EmptyStore.setUp(primary);
        try (KvStore store = KvStores.open(primary)) {
            pair.nodes().get(1).pause();
            CompletableFuture<Boolean> write = CompletableFuture.supplyAsync(
                    () -> store.compareAndSetRef("r", null, bytes("x")), Thread.ofPlatform()::start);
            Eventually.holds(
                    "the write waits",
                    () -> run(
                                    primary,
                                    "SELECT pg_cancel_backend(pid) FROM pg_stat_activity"
                                            + " WHERE wait_event = 'SyncRep' AND application_name = 'revtree'")
                            .equals("t"));
            assertThatThrownBy(write::join).hasCauseInstanceOf(UnacknowledgedWriteException.class);
            pair.nodes().get(1).resume();
        }
    }

    @Test
    void aWriteWithoutAnAnswerHasAnUnknownOutcomeAndIsNotSentAgain() throws Exception {
        try (KvStore store = KvStores.open(url());
                Connection other = lockRef(store)) {
            CompletableFuture<Boolean> write = CompletableFuture.supplyAsync(
                    () -> store.compareAndSetRef("r", bytes("old"), bytes("new")), Thread.ofPlatform()::start);
            Eventually.holds(
                    "the write waits",
                    () -> run(url(), "SELECT pg_terminate_backend(pid, 60000) FROM pg_locks WHERE NOT granted")
                            .equals("t"));
            other.rollback();

            assertThatThrownBy(write::join).hasCauseExactlyInstanceOf(UnknownOutcomeException.class);
            assertThat(store.readRef("r")).isEqualTo(bytes("old"));
        }
    }

    @Test
    void aWriteThatWaitsTooLongForALockEndsInTheServerToo() throws Exception {
        try (KvStore store = KvStores.open(url());
                KvStore impatient = openImpatient(url());
                Connection other = lockRef(store)) {
            // The driver sends a statement differently once it is prepared.
            Eventually.holds(
                    "a write fails its comparison",
                    () -> !impatient.compareAndSetRef("other", bytes("old"), bytes("new")));
            assertThatThrownBy(() -> impatient.compareAndSetRef("r", bytes("old"), bytes("new")))
                    .hasMessageContaining("requestTimeout");

            Eventually.holds(
                    "nothing waits",
                    () -> run(url(), "SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            other.rollback();
            assertThat(store.readRef("r")).isEqualTo(bytes("old"));
        }
    }

    private Connection lockRef(KvStore store) throws SQLException {
        store.compareAndSetRef("r", null, bytes("old"));
        Connection connection = PlainPostgres.dataSource(url()).getConnection();
        connection.setAutoCommit(false);
        connection.createStatement().execute("SELECT FROM revtree_refs WHERE tree = '" + tree + "' FOR UPDATE");
        return connection;
    }

    /** On a busy machine, opening can miss such a timeout too. */
    private static KvStore openImpatient(String url) {
        List<KvStore> opened = new ArrayList<>();
        Eventually.holds(
                "the store opens",
                () -> opened.add(KvStores.open(UrlOptions.with(url, "requestTimeout=1s&connectTimeout=2s"))));
        return opened.get(0);
    }

    @Test
    void aLargeWriteToAFrozenServerEndsAlsoOverTls() {
        Map<BlobId, byte[]> large = Blobs.of(0, 2, 4 << 20);
        EmptyStore.setUp(url());
        try (TcpGate gate = new TcpGate(StoreUrl.parse(url()).hosts(5432).get(0).port());
                KvStore store =
                        openImpatient(UrlOptions.with(PlainPostgres.at(url(), gate.port()), "sslmode=require"))) {
            gate.shut();
            CompletableFuture<Boolean> write = CompletableFuture.supplyAsync(
                    () -> store.publish(large, "r", null, bytes("x")), Thread.ofPlatform()::start);

            assertThat(write)
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withCauseInstanceOf(StoreUnavailableException.class);
            gate.open();
            Eventually.holds("the store continues", () -> store.readRef("r") == null);
        }
    }

    @Test
    void aCollectionSparesNewBlobsIfTheClockGoesBackOrItsMomentIsLost() {
        Map<BlobId, byte[]> blobs = Blobs.of(0, 3, 10);
        String setMoment = "UPDATE revtree_moments SET moment = %s WHERE tree = '" + tree + "'";
        try (KvStore store = KvStores.open(url())) {
            StoreMoment lost = store.moment();
            run(url(), setMoment.formatted(0));
            store.writeBlobs(blobs);
            store.moment(); // of another collector
            store.deleteBlobs(blobs.keySet(), lost);

            run(url(), setMoment.formatted("moment + 1e12"));
            StoreMoment ahead = store.moment();
            run(url(), setMoment.formatted(0));
            store.deleteBlobs(blobs.keySet(), ahead);
            assertThat(store.readBlobs(blobs.keySet())).hasSize(3);

            run(url(), setMoment.formatted(ahead.value()));
            store.writeBlobs(blobs);
            store.deleteBlobs(blobs.keySet(), ahead);
            assertThat(store.readBlobs(blobs.keySet())).hasSize(3);
        }
    }

    @Test
    void aDumpThatWasTakenBesideCommitsPrunesAndCollectionsRestoresASoundTree(@TempDir Path folder) throws Exception {
        run(url(), "CREATE DATABASE " + tree);
        run(url(), "CREATE DATABASE restored_" + tree);
        String original = url().replace("/postgres?", "/" + tree + "?") + "&schema=cfg";
        String restored = url().replace("/postgres?", "/restored_" + tree + "?") + "&schema=cfg";
        run(original, "CREATE SCHEMA cfg");
        run(restored, "CREATE SCHEMA cfg");
        long before;
        try (BusyTree busy = new BusyTree(original);
                KvStore store = KvStores.open(original);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            busy.awaitProgress("the start");
            before = root.refresh().count("/adapters");
            Process dump = start(folder, original, "pg_dump", "-Fc", "-t", "*.revtree_*", "-f", "dump");
            do {
                root.prune(Retention.lastCommits(3).grace(Duration.ZERO));
                root.collectGarbage();
            } while (dump.isAlive());
            assertSucceeds(dump);
        }
        assertSucceeds(start(folder, restored, "pg_restore", "dump"));

        try (KvStore store = KvStores.open(restored);
                ConfigRoot root = ConfigRoot.load(store, Voltha.getDefaultInstance())) {
            assertThat(Maintenance.verify(root).faults()).isEmpty();
            root.add("/adapters", Adapter.newBuilder().setId("later").build());
            root.collectGarbage();
            assertThat(Maintenance.verify(root).faults()).isEmpty();
            assertThat(root.head().count("/adapters")).isGreaterThan(before);
        }
    }

    private static Process start(Path folder, String url, String... command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.command().addAll(List.of("-d", url.substring(0, url.indexOf('?'))));
        try {
            return builder.start();
        } catch (IOException e) {
            return abort(command[0] + " is not installed");
        }
    }

    private static void assertSucceeds(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
