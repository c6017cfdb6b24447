package io.revtree.it.cassandra;

import static io.revtree.it.Blobs.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.revtree.it.EmptyStore;
import io.revtree.it.Together;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.store.BlobId;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreMoment;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.cassandra.CassandraStoreProvider;
import io.revtree.store.cassandra.SkewedStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Cassandra store")
class CassandraIT {

    private static final BlobId A = BlobId.of(1, 2, 3, 4);
    private static final BlobId B = BlobId.of(5, 6, 7, 8);

    private final String tree = "tree-" + UUID.randomUUID();
    private final String url =
            UrlOptions.without(Stand.shared(Topology.CASSANDRA).url(tree), "clockSkew");
    private final List<KvStore> opened = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeAll() {
        opened.forEach(KvStore::close);
    }

    private KvStore open(String which) {
        return keep(KvStores.open(which));
    }

    private KvStore keep(KvStore store) {
        opened.add(store);
        return store;
    }

    @Test
    @DisplayName("two trees of one keyspace do not see each other")
    void twoTreesDoNotSeeEachOther() {
        KvStore one = open(url);
        KvStore other = open(Stand.shared(Topology.CASSANDRA).url(tree + "-other"));
        one.writeBlobs(Map.of(A, bytes("one")));
        assertThat(other.readBlobs(List.of(A))).isEmpty();
        other.writeBlobs(Map.of(A, bytes("other"), B, bytes("other")));
        assertThat(one.readBlobs(List.of(A, B))).containsOnlyKeys(A);
        assertThat(one.readBlobs(List.of(A)).get(A)).isEqualTo(bytes("one"));
        assertThat(scan(one)).containsExactly(A);
        assertThat(scan(other)).containsExactlyInAnyOrder(A, B);

        assertThat(one.compareAndSetRef("heads/main", null, bytes("1"))).isTrue();
        assertThat(other.readRef("heads/main")).isNull();
        assertThat(other.listRefs("")).isEmpty();
        assertThat(other.compareAndSetRef("heads/main", null, bytes("2"))).isTrue();
        assertThat(one.readRef("heads/main")).isEqualTo(bytes("1"));
    }

    @Test
    @DisplayName("a plain session of the driver finds what was written, and nothing that was deleted")
    void aPlainSessionReadsWrittenData() {
        KvStore store = open(UrlOptions.with(url, "clockSkew=100ms"));
        Instant before = Instant.now();
        assertThat(store.publish(Map.of(A, bytes("content"), B, new byte[0]), "heads/main", null, bytes("at A")))
                .isTrue();
        String keyspace = Urls.keyspace(url);
        try (CqlSession plain = PlainSession.open(url)) {
            Row blob = row(
                    plain,
                    "SELECT value, writetime(value), ttl(value) FROM " + keyspace
                            + ".revtree_blobs WHERE tree = ? AND id = ?",
                    tree,
                    ByteBuffer.wrap(A.toBytes()));
            assertThat(blob.getByteBuffer(0)).isEqualTo(ByteBuffer.wrap(bytes("content")));
            assertThat(Instant.EPOCH.plusNanos(1000 * blob.getLong(1)))
                    .isBetween(before.minusMillis(10), Instant.now());
            assertThat(blob.isNull(2)).isTrue();
            Row ref = row(
                    plain,
                    "SELECT value FROM " + keyspace + ".revtree_refs WHERE tree = ? AND name = ?",
                    tree,
                    "heads/main");
            assertThat(ref.getByteBuffer(0)).isEqualTo(ByteBuffer.wrap(bytes("at A")));
            Row note = row(plain, "SELECT * FROM " + keyspace + ".revtree_trees WHERE tree = ?", tree);
            assertThat(note.getInt("format")).isEqualTo(1);
            assertThat(note.getString("serial")).isEqualTo("global");
            assertThat(note.getLong("clock_skew_ms")).isEqualTo(100);

            assertThat(store.compareAndSetRef("heads/main", bytes("at A"), null))
                    .isTrue();
            Eventually.holds("the blob is deleted", () -> {
                store.deleteBlobs(List.of(A), store.moment());
                return store.readBlobs(List.of(A)).isEmpty();
            });
            assertThat(plain.execute(
                                    "SELECT id FROM " + keyspace + ".revtree_blobs WHERE tree = ? AND id = ?",
                                    tree,
                                    ByteBuffer.wrap(A.toBytes()))
                            .all())
                    .isEmpty();
            assertThat(plain.execute("SELECT name FROM " + keyspace + ".revtree_refs WHERE tree = ?", tree)
                            .all())
                    .isEmpty();
        }
    }

    @Test
    @DisplayName("a deletion removes blobs dated before its moment, and spares those dated at it")
    void aDeletionSparesBlobsWrittenAtItsMoment() {
        KvStore store = open(url);
        StoreMoment moment = store.moment();
        String insert = "INSERT INTO " + Urls.keyspace(url)
                + ".revtree_blobs (tree, id, value) VALUES (?, ?, ?) USING TIMESTAMP ?";
        try (CqlSession plain = PlainSession.open(url)) {
            plain.execute(insert, tree, ByteBuffer.wrap(A.toBytes()), ByteBuffer.wrap(bytes("at")), moment.value());
            plain.execute(
                    insert, tree, ByteBuffer.wrap(B.toBytes()), ByteBuffer.wrap(bytes("before")), moment.value() - 1);
        }
        store.deleteBlobs(List.of(A, B), moment);
        assertThat(store.readBlobs(List.of(A, B))).containsOnlyKeys(A);
    }

    @Test
    @DisplayName("a write after a moment is spared, even if the clocks differ as much as permitted")
    void aDeletionByAFastClockSparesBlobsOfASlowOne() {
        Duration nearlyAll = Duration.ofMillis(9_700);
        KvStore fast = keep(SkewedStore.open(url, nearlyAll));
        KvStore slow = keep(SkewedStore.open(url, nearlyAll.negated()));
        for (int round = 0; round < 20; round++) {
            fast.writeBlobs(Map.of(A, bytes("fast")));
            StoreMoment moment = fast.moment();
            slow.writeBlobs(Map.of(B, bytes("slow")));
            fast.deleteBlobs(List.of(A, B), moment);
            assertThat(slow.readBlobs(List.of(A, B))).containsOnlyKeys(A, B);
        }
    }

    @Test
    @DisplayName("a moment in the future is refused, because it would hide later writes")
    void aMomentInTheFutureIsRefused() {
        KvStore store = open(url);
        store.writeBlobs(Map.of(A, bytes("a")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store.deleteBlobs(List.of(A), new StoreMoment(Long.MAX_VALUE)));
        store.deleteBlobs(List.of(A), new StoreMoment(Long.MIN_VALUE));
        assertThat(store.readBlobs(List.of(A))).containsOnlyKeys(A);
    }

    @Test
    @DisplayName("a clock that is further off than clockSkew is refused at opening, whether ahead or behind")
    void aClockThatIsTooFarOffIsRefused() {
        EmptyStore.setUp(url);
        for (long off : new long[] {12, -12}) {
            assertThatThrownBy(() -> keep(SkewedStore.open(url, Duration.ofSeconds(off))))
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining(off < 0 ? "s behind" : "s ahead of")
                    .hasMessageContaining("clockSkew=10s")
                    .hasMessageContaining("NTP");
        }
        keep(SkewedStore.open(url, Duration.ofSeconds(-8))).writeBlobs(Map.of(A, bytes("a")));
    }

    @Test
    @DisplayName("a clock that goes off later is detected before the next moment, and before a write within a minute")
    void aClockThatGoesOffLaterIsDetected() {
        AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
        KvStore store = keep(SkewedStore.open(UrlOptions.with(url, "requestTimeout=3s"), ahead::get));
        store.writeBlobs(Map.of(A, bytes("a")));
        ahead.set(Duration.ofMinutes(-1));
        assertThatThrownBy(store::moment).hasMessageContaining("behind");
        Eventually.holds("a write is refused", () -> {
            try {
                store.writeBlobs(Map.of(A, bytes("a")));
                return false;
            } catch (StoreException e) {
                assertThat(e).hasMessageContaining("behind");
                return true;
            }
        });
        ahead.set(Duration.ZERO);
        store.writeBlobs(Map.of(A, bytes("a")));
    }

    @Test
    @DisplayName("the first writer of a tree sets clockSkew for all")
    void theClockSkewIsAPropertyOfTheTree() {
        EmptyStore.setUp(UrlOptions.with(url, "tree=" + tree + "-other"));
        KvStore reader = open(UrlOptions.with(url, "clockSkew=5s"));
        assertThat(reader.listRefs("")).isEmpty();
        EmptyStore.setUp(UrlOptions.with(url, "clockSkew=3s"));
        assertThatThrownBy(() -> reader.listRefs("")).hasMessageContaining("clockSkew=3s");
        assertThatThrownBy(() -> reader.writeBlobs(Map.of(A, bytes("a")))).hasMessageContaining("clockSkew=3s");
        open(url).close();
        assertThatThrownBy(() -> open(UrlOptions.with(url, "clockSkew=4s")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("clockSkew=3s");
        assertThatThrownBy(() -> keep(SkewedStore.open(url, Duration.ofSeconds(-5))))
                .hasMessageContaining("clockSkew=3s");
    }

    @Test
    @DisplayName("serial=local records its datacentre, and refuses another one and serial=global")
    void localAgreementRecordsItsDatacentre() {
        KvStore local = open(UrlOptions.with(url, "serial=local"));
        assertThat(local.compareAndSetRef("heads/main", null, bytes("1"))).isTrue();
        assertThat(local.listRefs("")).containsOnlyKeys("heads/main");
        assertThat(open(UrlOptions.with(url, "serial=local")).readRef("heads/main"))
                .isEqualTo(bytes("1"));
        assertThatThrownBy(() -> open(UrlOptions.with(url, "serial=global")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("serial=local&dc=");
        try (CqlSession plain = PlainSession.open(url)) {
            plain.execute(
                    "UPDATE " + Urls.keyspace(url) + ".revtree_trees SET serial = 'local:elsewhere' WHERE tree = ?"
                            + " IF EXISTS",
                    tree);
        }
        assertThatThrownBy(() -> open(UrlOptions.with(url, "serial=local")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("serial=local&dc=elsewhere");
    }

    @Test
    @DisplayName("a tree of a newer format is refused")
    void aNewerFormatIsRefused() {
        EmptyStore.setUp(url);
        try (CqlSession plain = PlainSession.open(url)) {
            plain.execute(
                    "UPDATE " + Urls.keyspace(url) + ".revtree_trees SET format = 2 WHERE tree = ? IF EXISTS", tree);
        }
        assertThatThrownBy(() -> open(url)).hasMessageContaining("format 2").hasMessageContaining("newer");
    }

    @Test
    void aReaderCreatesNoKeyspaceAndFindsThatOfALaterWriter() {
        String keyspace = "read_" + UUID.randomUUID().toString().replace("-", "");
        try (CqlSession plain = PlainSession.open(url)) {
            EmptyStore.assertThatOnlyAWriteCreates(
                    Urls.withKeyspace(url, keyspace),
                    () -> plain.execute("SELECT * FROM system_schema.keyspaces WHERE keyspace_name = ?", keyspace)
                                    .one()
                            != null);
            plain.execute("DROP KEYSPACE " + keyspace);
        }
    }

    @Test
    @DisplayName("a missing keyspace is named, with the way to create it")
    void aMissingKeyspaceIsNamed() {
        String missing =
                UrlOptions.without(UrlOptions.without(Urls.withKeyspace(url, "nowhere"), "create"), "replication");
        assertThatThrownBy(() -> open(missing))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("no keyspace nowhere")
                .hasMessageContaining("create=true&replication=");
    }

    @Test
    @DisplayName("a missing datacentre is named, with the existing ones")
    void aMissingDatacentreIsNamed() {
        assertThatThrownBy(() -> open(UrlOptions.with(url, "dc=atlantis")))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("no datacentre atlantis")
                .hasMessageContaining("known are ");
    }

    @Test
    @DisplayName("the default of dc is the datacentre of the hosts")
    void theDefaultDatacentreIsThatOfTheHosts() {
        KvStore store = open(UrlOptions.without(url, "dc"));
        assertThat(store.compareAndSetRef("heads/main", null, bytes("1"))).isTrue();
    }

    @Test
    @DisplayName("a wrong password is reported as such, without showing it")
    void aWrongPasswordIsReportedAsSuch() {
        String wrong = Urls.withUser(url, "revtree:pass-that-is-wrong");
        assertThatThrownBy(() -> open(wrong))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("refuse this user or password")
                .hasMessageNotContaining("pass-that-is-wrong");
    }

    @Test
    @DisplayName("keyspace and tables are created only on request, and once even by several concurrent clients")
    void tablesAreCreatedOnRequest() throws Exception {
        String keyspace =
                "made_" + UUID.randomUUID().toString().replace("-", "").substring(0, 12);
        String plainUrl =
                UrlOptions.without(UrlOptions.without(Urls.withKeyspace(url, keyspace), "create"), "replication");
        try (CqlSession plain = PlainSession.open(url)) {
            assertThatThrownBy(() -> open(UrlOptions.with(plainUrl, "create=true")))
                    .hasMessageContaining("no keyspace")
                    .hasMessageContaining("replication=");
            try {
                Together.forEach(
                        List.of("heads/0", "heads/1", "heads/2"),
                        ref -> assertThat(open(UrlOptions.with(plainUrl, "create=true&replication=1"))
                                        .publish(Map.of(A, bytes("x")), ref, null, bytes("x")))
                                .isTrue());
                KvStore again = open(UrlOptions.with(plainUrl, "create=true"));
                assertThat(again.listRefs("")).containsOnlyKeys("heads/0", "heads/1", "heads/2");
                assertThat(open(plainUrl).readBlobs(List.of(A))).containsOnlyKeys(A);
                assertThat(plain.execute(
                                        "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?", keyspace)
                                .all())
                        .hasSize(3);
                plain.execute("DROP TABLE " + keyspace + ".revtree_refs");
                assertThatThrownBy(() -> open(plainUrl))
                        .hasMessageContaining("no table revtree_refs")
                        .hasMessageContaining("create=true");
            } finally {
                plain.execute("DROP KEYSPACE IF EXISTS " + keyspace);
            }
        }
    }

    @Test
    @DisplayName("an operator sees the name of the tree beside its connections")
    void connectionsHaveTheNameOfTheTree() {
        open(url);
        try (CqlSession plain = PlainSession.open(url)) {
            assertThat(plain.execute("SELECT client_options FROM system_views.clients")
                            .all())
                    .anyMatch(client -> String.valueOf(client.getObject(0)).contains("revtree:" + tree));
        }
    }

    @Test
    @DisplayName("the URL overrides the driver's configuration file, which may have a profile for blobs")
    void aConfigurationFileIsRead(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("driver.conf");
        Files.writeString(file, """
                datastax-java-driver {
                  basic.session-name = from-the-file
                  basic.load-balancing-policy.local-datacenter = not-this-one
                  basic.request.timeout = 1 nanosecond
                  profiles.blobs.basic.request.timeout = 8 seconds
                  advanced.retry-policy.class = no.such.Policy
                  advanced.retry-policy.class = DefaultRetryPolicy
                }
                """);
        String configured = UrlOptions.with(url, "dc=datacenter1&config=" + file + "&profile=blobs&requestTimeout=9s");
        KvStore store = open(configured);
        assertThat(store.publish(Map.of(A, bytes("a")), "heads/main", null, bytes("1")))
                .isTrue();
        assertThat(Thread.getAllStackTraces().keySet())
                .anyMatch(thread -> thread.getName().startsWith("from-the-file"));
        assertThatThrownBy(() -> open(UrlOptions.with(configured, "profile=absent")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("profile=absent");
        assertThatThrownBy(() -> open(UrlOptions.with(url, "config=" + folder.resolve("none.conf"))))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("none.conf");
        Files.writeString(file, "datastax-java-driver { basic.request.timeout = ");
        assertThatThrownBy(() -> open(configured))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("driver.conf");
    }

    @Test
    @DisplayName("polling finds changes by other processes")
    void changesByOthersGiveHints() {
        KvStore store = open(UrlOptions.with(url, "pollInterval=50ms"));
        KvStore other = open(url);
        other.compareAndSetRef("heads/main", null, bytes("1"));
        List<String> heard = new CopyOnWriteArrayList<>();
        store.watchRefs("heads/", heard::add);
        Eventually.holds("the first poll has ended", () -> !heard.isEmpty());
        heard.clear();
        other.compareAndSetRef("heads/main", bytes("1"), bytes("2"));
        Eventually.holds("a hint of the move comes", () -> heard.contains("heads/main"));
        heard.clear();
        other.compareAndSetRef("tags/a", null, bytes("1"));
        other.compareAndSetRef("heads/main", bytes("2"), null);
        Eventually.holds("a hint of the deletion comes", () -> heard.contains("heads/main"));
        assertThat(heard).containsOnly("heads/main");
    }

    @Test
    @DisplayName("a store on a session of the application works like others, and leaves the session open")
    void aStoreCanUseTheSessionOfTheApplication() {
        EmptyStore.setUp(url);
        String options = "?tree=" + tree + "&create=true&pollInterval=20ms";
        StoreUrl hostless = StoreUrl.parse("cassandra:///" + Urls.keyspace(url) + options);
        try (CqlSession session = PlainSession.open(url)) {
            List<String> heard = new CopyOnWriteArrayList<>();
            try (KvStore store = CassandraStoreProvider.open(hostless, session)) {
                store.watchRefs("", heard::add);
                Eventually.holds("the first poll has ended", () -> !heard.isEmpty());
                assertThat(store.publish(Map.of(A, bytes("a")), "heads/main", null, bytes("1")))
                        .isTrue();
                assertThat(store.compareAndSetRef("heads/main", null, bytes("2")))
                        .isFalse();
                Eventually.holds("a hint of the move comes", () -> heard.contains("heads/main"));
            }
            assertThat(session.isClosed()).isFalse();
            try (KvStore store = CassandraStoreProvider.open(hostless, session);
                    KvStore other = open(url)) {
                assertThat(store.readRef("heads/main")).isEqualTo(other.readRef("heads/main"));
                assertThat(store.readBlobs(List.of(A))).containsOnlyKeys(A);
            }
            assertThatThrownBy(() -> CassandraStoreProvider.open(StoreUrl.parse(url), session))
                    .isInstanceOf(InvalidStoreUrlException.class)
                    .hasMessageContaining("cassandra:///keyspace");
            assertThatThrownBy(() -> CassandraStoreProvider.open(StoreUrl.parse("cassandra:///ks?dc=a"), session))
                    .isInstanceOf(InvalidStoreUrlException.class)
                    .hasMessageContaining("option dc")
                    .hasMessageContaining("tree");
        }
    }

    @Test
    @DisplayName("close and a failed opening leave no thread behind")
    void closingTheStoreEndsItsThreads() {
        KvStore store = open(url);
        store.watchRefs("", hint -> {});
        store.writeBlobs(Map.of(A, bytes("a")));
        store.close();
        assertThatThrownBy(() -> open(UrlOptions.with(url, "dc=atlantis"))).isInstanceOf(StoreException.class);
        Eventually.holds(
                "no thread is left, of which there are " + ownThreads(),
                () -> ownThreads().isEmpty());
    }

    private static List<String> ownThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("revtree"))
                .toList();
    }

    private static List<BlobId> scan(KvStore store) {
        try (Stream<BlobId> ids = store.scanBlobs()) {
            return ids.toList();
        }
    }

    private static Row row(CqlSession plain, String cql, Object... values) {
        Row row = plain.execute(cql, values).one();
        return row == null ? fail("no row for " + cql) : row;
    }
}
