package io.revtree.it.postgres;

import static io.revtree.it.Blobs.bytes;
import static io.revtree.it.postgres.PlainPostgres.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.revtree.ConfigRoot;
import io.revtree.it.Blobs;
import io.revtree.it.EmptyStore;
import io.revtree.it.Together;
import io.revtree.it.UrlOptions;
import io.revtree.it.stand.Eventually;
import io.revtree.it.stand.Stand;
import io.revtree.it.stand.Topology;
import io.revtree.it.stand.Trace;
import io.revtree.store.BlobId;
import io.revtree.store.HostPort;
import io.revtree.store.KvStore;
import io.revtree.store.KvStores;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUrl;
import io.revtree.store.postgres.PostgresStoreProvider;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@DisplayName("PostgreSQL store, logins, rights and data sources")
class PostgresSetUpIT {

    private final String name = "t" + UUID.randomUUID().toString().replace("-", "");

    private String url() {
        return UrlOptions.with(Stand.shared(Topology.POSTGRES).url(name), "connectTimeout=1m&requestTimeout=1m");
    }

    private static String as(String login, String url) {
        return "postgres://" + login + url.substring(url.indexOf('@'));
    }

    private static void assertWorks(KvStore opened) {
        try (KvStore store = opened) {
            String ref = "tags/\u6a39/" + UUID.randomUUID();
            Map<BlobId, byte[]> blobs = Blobs.of(0, 2, 10);
            assertThat(store.publish(blobs, ref, null, bytes("x"))).isTrue();
            store.deleteBlobs(blobs.keySet(), store.moment());
            assertThat(store.listRefs("tags/")).containsKey(ref);
        }
    }

    @Test
    void aUserWhoMayNotCreateTablesIsToldStatementsThatSuffice() {
        String schema = "\"Net's \"\"" + name + "\"\"?\"";
        run(
                url(),
                "CREATE USER %1$s PASSWORD 'x'; CREATE SCHEMA %2$s; GRANT USAGE ON SCHEMA %2$s TO %1$s"
                        .formatted(name, schema));
        String limited = as(name + ":x", url()) + "&schema=" + StoreUrl.encode("Net's \"" + name + "\"?");

        Throwable refusal = catchThrowable(() -> assertWorks(KvStores.open(limited)));
        assertThat(refusal).isExactlyInstanceOf(StoreException.class).hasMessageContaining("permission denied");

        run(
                url(),
                String.valueOf(refusal.getMessage())
                        .lines()
                        .findFirst()
                        .orElseThrow()
                        .split("there: ", 2)[1]
                        .replace("the_user", name));
        assertWorks(KvStores.open(limited));
    }

    @Test
    void aUserWhoseTransactionsAreReadOnlyCanReadAndNoWriteIsRetried() {
        assertWorks(KvStores.open(url()));
        run(url(), "CREATE USER " + name + " PASSWORD 'x' IN ROLE pg_read_all_data");
        run(url(), "ALTER USER " + name + " SET default_transaction_read_only = on");

        String reader = url().replaceFirst("//.*@", "//") + "&connect_timeout=60&password=x&user=" + name;

        try (KvStore store = KvStores.open(reader)) {
            assertThat(store.listRefs("")).hasSize(1);
            assertThatThrownBy(() -> store.compareAndSetRef("tags/a", null, bytes("x")))
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContaining("a user who may write");
            assertThatThrownBy(store::moment).isExactlyInstanceOf(StoreException.class);
        }
        String twoHosts = reader.replaceFirst("//([^/]+)", "//$1,$1");
        try (KvStore store = KvStores.open(twoHosts + "&target_session_attrs=primary")) {
            assertThat(store.listRefs("")).hasSize(1);
        }
    }

    @Test
    void aUserWhoMayOnlySelectIsToldOfTheMissingRightsAlone() {
        assertWorks(KvStores.open(url()));
        run(url(), "CREATE USER " + name + " PASSWORD 'x' IN ROLE pg_read_all_data");

        try (KvStore store = KvStores.open(as(name + ":x", url()))) {
            assertThatThrownBy(() -> store.compareAndSetRef("tags/a", null, bytes("x")))
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContainingAll("a user who may write", "GRANT")
                    .hasMessageNotContainingAny("CREATE", "127.0.0.1");
        }
    }

    @Test
    void aPollReadsNoRefOutsideTheWatchedFolders() throws InterruptedException {
        String database = newDatabase();
        try (KvStore store = KvStores.open(database)) {
            for (String ref : List.of("expiring/1/a", "heads/main", "tags/a")) {
                assertThat(store.compareAndSetRef(ref, null, bytes("x"))).isTrue();
            }
        }
        // The policy counts the rows that the user reads.
        run(database, """
                CREATE USER %s PASSWORD 'x' IN ROLE pg_read_all_data; CREATE SEQUENCE unwatched; GRANT ALL ON unwatched TO PUBLIC;
                ALTER TABLE revtree_refs ENABLE ROW LEVEL SECURITY;
                CREATE POLICY counting ON revtree_refs USING (CASE name WHEN 'heads/main' THEN true ELSE nextval('unwatched') > 0 END)""".formatted(name));

        CountDownLatch polled = new CountDownLatch(1);
        try (KvStore store = KvStores.open(as(name + ":x", database))) {
            store.watchRefs("heads/main", hint -> polled.countDown());
            polled.await();
        }

        assertThat(run(database, "SELECT nextval('unwatched') - 1")).isEqualTo("0");
    }

    @Test
    void aDeleteLeavesTheOtherPartitionsOfAPartitionedTableAlone() {
        run(url(), """
                CREATE SCHEMA %1$s; SET search_path = %1$s;
                CREATE TABLE revtree_blobs (tree text, id bytea, written bigint, data bytea, PRIMARY KEY (tree, id)) PARTITION BY LIST (tree);
                CREATE TABLE one PARTITION OF revtree_blobs FOR VALUES IN ('%1$s');
                CREATE TABLE others PARTITION OF revtree_blobs DEFAULT;
                INSERT INTO revtree_blobs VALUES ('other', 'id', 0, 'data')""".formatted(name));

        assertWorks(KvStores.open(url() + "&schema=" + name));

        assertThat(run(url(), "SELECT array_agg(tree) FROM " + name + ".revtree_blobs"))
                .isEqualTo("{other}");
    }

    @Test
    void storesThatStartTogetherCreateTheTablesInADatabaseWithUnusualDefaults() {
        run(url(), "CREATE DATABASE " + name + " TEMPLATE template0 ENCODING LATIN1 LOCALE 'C'");
        run(url(), "ALTER DATABASE " + name + " SET default_transaction_isolation = serializable");

        Together.forEach(
                Collections.nCopies(6, url().replace("/postgres?", "/" + name + "?")),
                url -> assertWorks(KvStores.open(url)));
    }

    @Test
    void aWrongPasswordOrDatabaseIsNotATemporaryFault() {
        assertThatThrownBy(() -> KvStores.open(as(name + ":wrong", url().replace(name, "any"))))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContainingAll("127.0.0.1:", "password authentication failed", "PGPASSWORD")
                .satisfies(e -> assertThat(Trace.of(e)).doesNotContain(name));
        assertThatThrownBy(() -> KvStores.open(url().replace("/postgres?", "/atlantis?")))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContaining("database \"atlantis\" does not exist");
    }

    @Test
    void theLineOfEachHostInPgpassCountsAndIsReadAtEachLogin(@TempDir Path folder) throws IOException {
        run(url(), "CREATE USER " + name + " SUPERUSER PASSWORD 'first'");
        HostPort host = StoreUrl.parse(url()).hosts(5432).get(0);
        Path file = Files.writeString(folder.resolve("pgpass"), host + ":postgres:" + name + ":first\n");
        System.setProperty("org.postgresql.pgpassfile", file.toString());
        try (KvStore store = KvStores.open(as(name, url()).replace("@", "@localhost:" + host.port() + ","))) {
            run(url(), "ALTER USER " + name + " PASSWORD 'second'");
            run(url(), "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = '" + name + "'");
            Files.writeString(file, "*:*:*:" + name + ":second\n");

            assertThat(store.listRefs("")).isEmpty();
        } finally {
            System.clearProperty("org.postgresql.pgpassfile");
        }
    }

    @Test
    void aCertificateLogsInAndSslmodeDecidesWhatIsVerified() {
        run(url(), "DROP USER IF EXISTS client; CREATE USER client SUPERUSER");
        String verified = as(
                        "client", String.valueOf(Stand.shared(Topology.POSTGRES).urlOverTls(name)))
                .replace("&ca=", "&connectTimeout=1m&requestTimeout=1m&sslrootcert=");
        // The same server, under a name that its certificate lacks.
        String otherName = verified.replace("127.0.0.1", "127.1");
        String otherAuthority = verified.replace("ca.crt", "client.crt");

        assertWorks(KvStores.open(verified));
        assertWorks(KvStores.open(UrlOptions.with(otherName, "sslmode=verify-ca")));
        assertWorks(KvStores.open(UrlOptions.with(UrlOptions.without(verified, "sslrootcert"), "sslmode=require")));
        for (String refused : List.of(otherName, UrlOptions.with(otherAuthority, "sslmode=require"))) {
            assertThatThrownBy(() -> KvStores.open(refused))
                    .isExactlyInstanceOf(StoreException.class)
                    .hasMessageContaining("sslrootcert");
        }
    }

    @Test
    void aPoolOfTheApplicationNeedsNoAutoCommitAndIsLeftAsItWas() throws SQLException {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(PlainPostgres.dataSource(url()));
            pool.setMaximumPoolSize(1);
            pool.setAutoCommit(false);
            pool.setSchema("public"); // begins a transaction

            assertWorks(PostgresStoreProvider.open(StoreUrl.parse("postgresql:?requestTimeout=1m&tree=" + name), pool));

            assertThat(run(url(), "SELECT count(*) FROM revtree_refs WHERE tree = '" + name + "'"))
                    .isEqualTo("1");
            try (Connection connection = pool.getConnection();
                    ResultSet setting = connection.createStatement().executeQuery("SHOW statement_timeout")) {
                setting.next();
                assertThat(setting.getString(1)).isEqualTo("0");
            }
        }
    }

    @Test
    void aTransactionOfTheApplicationIsNotCommitted() {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(PlainPostgres.dataSource(url()));
            pool.setMaximumPoolSize(1);
            pool.setAutoCommit(false);
            pool.setConnectionInitSql("CREATE TABLE " + name + " ()");

            assertThatThrownBy(() -> PostgresStoreProvider.open(StoreUrl.parse("postgresql:"), pool))
                    .hasMessageContaining("open transaction");
            assertThat(run(url(), "SELECT to_regclass('" + name + "') IS NULL")).isEqualTo("t");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "SELECT pg_advisory_xact_lock(7)", "SET LOCAL app.tenant = a"})
    void aTransactionThatHasNotWrittenIsNeitherEndedNorJoined(String work) throws SQLException {
        try (Connection own = PlainPostgres.dataSource(url()).getConnection();
                Statement statement = own.createStatement();
                KvStore store = openOn(() -> keptOpen(own))) {
            for (boolean autoCommit : List.of(false, true)) {
                own.setAutoCommit(autoCommit);
                statement.execute((autoCommit ? "BEGIN; " : "") + "SAVEPOINT mine; " + work);

                assertThatThrownBy(() -> store.readRef("r"))
                        .isExactlyInstanceOf(StoreException.class)
                        .hasMessageContainingAll("open transaction", "plain pool");

                statement.execute("RELEASE mine; COMMIT"); // fails in any other transaction
                assertThat(store.readRef("r")).isNull();
            }
        }
    }

    /** Returns a connection as a proxy that joins transactions lends it. */
    private static Connection keptOpen(Connection connection) {
        return (Connection) Proxy.newProxyInstance(
                PostgresSetUpIT.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) ->
                        method.getName().equals("close") ? true : method.invoke(connection, arguments));
    }

    private interface Lender {
        Connection lend() throws SQLException;
    }

    private KvStore openOn(Lender lender) {
        return PostgresStoreProvider.open(
                StoreUrl.parse("postgresql:?requestTimeout=1m&tree=" + name), new PGSimpleDataSource() {
                    @Override
                    public Connection getConnection() throws SQLException {
                        return lender.lend();
                    }
                });
    }

    private String newDatabase() {
        run(url(), "CREATE DATABASE " + name);
        return url().replace("/postgres?", "/" + name + "?");
    }

    @Test
    void aConnectionToAnotherTenantsDatabaseIsRefused() {
        String other = newDatabase();
        assertWorks(KvStores.open(other));
        AtomicReference<String> tenant = new AtomicReference<>(url());
        try (KvStore store = openOn(
                () -> PlainPostgres.dataSource(String.valueOf(tenant.get())).getConnection())) {
            tenant.set(other);
            assertThatThrownBy(() -> store.listRefs("")).hasMessageContainingAll("/postgres", "/" + name, "routing");
            assertThatThrownBy(() -> store.compareAndSetRef("r", null, bytes("x")))
                    .isExactlyInstanceOf(StoreException.class);
            assertThat(run(other, "SELECT count(*) FROM revtree_refs")).isEqualTo("1");

            run(url(), "CREATE USER " + name + " SUPERUSER PASSWORD 'rotated'");
            tenant.set(as(name + ":rotated", url()));
            assertThat(store.listRefs("")).isEmpty();
        }
    }

    @Test
    void anotherAddressOfTheSameDatabaseIsAcceptedAsAfterAFailover() {
        AtomicReference<String> address = new AtomicReference<>(url());
        KvStore store = openOn(
                () -> PlainPostgres.dataSource(String.valueOf(address.get())).getConnection());

        address.set(url().replace("127.0.0.1", "127.1"));

        assertWorks(store);
    }

    @Test
    void aUserWhoMayNotIdentifyTheServerCanUseItsPool() {
        String database = newDatabase();
        run(
                database,
                "CREATE USER " + name + " PASSWORD 'x'; GRANT ALL ON SCHEMA public TO " + name
                        + "; REVOKE ALL ON FUNCTION pg_control_system FROM PUBLIC");

        assertWorks(openOn(() -> {
            Connection connection =
                    PlainPostgres.dataSource(as(name + ":x", database)).getConnection();
            connection.setAutoCommit(false);
            return connection;
        }));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET search_path = ", "SET ROLE "})
    void aStoreStaysInItsSchemaWhenTheApplicationSelectsAnotherTenants(String select) throws SQLException {
        run(url(), "CREATE USER " + name + " SUPERUSER; CREATE SCHEMA " + name);
        assertWorks(KvStores.open(url() + "&schema=" + name));
        try (Connection own = PlainPostgres.dataSource(url()).getConnection();
                Statement statement = own.createStatement();
                KvStore store = openOn(() -> keptOpen(own))) {
            store.compareAndSetRef("own", null, bytes("x"));
            statement.execute(select + name);

            for (int i = 0; i < 10; i++) { // the driver prepares a statement at its fifth use
                assertThat(store.listRefs("")).containsOnlyKeys("own");
            }
            assertThat(own.getSchema()).isEqualTo(name);
        }
    }

    @Test
    void aReaderCreatesNoTablesAndFindsThoseOfALaterWriter() {
        String empty = newDatabase();
        EmptyStore.assertThatOnlyAWriteCreates(
                empty,
                () -> !run(empty, "SELECT relname FROM pg_class WHERE relname ~ 'revtree'")
                        .isEmpty());
    }

    @Test
    void aMissingTreeIsNamedWithTheTreesAndSchemasThatExist() {
        String database = newDatabase();
        run(database, "CREATE SCHEMA cfg");
        try (KvStore store = KvStores.open(UrlOptions.with(database, "tree=prdo"))) {
            assertThatThrownBy(() -> ConfigRoot.load(store))
                    .hasMessageContainingAll("tree=prdo", "/" + name, "no other tree");

            assertWorks(KvStores.open(database + "&schema=cfg"));
            assertThatThrownBy(() -> ConfigRoot.verify(store))
                    .hasMessageContaining("found Revtree's tables in schema=cfg)");

            assertWorks(KvStores.open(UrlOptions.with(database, "tree=prod")));
            assertThatThrownBy(() -> ConfigRoot.load(store))
                    .hasMessageContaining("found tree=prod, and Revtree's tables in schema=cfg)");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl=true&sslnegotiation=postgres",
                "gssencmode=disable",
                "gssencmode=prefer",
                "keepalives=1&keepalives_idle=30",
                "target_session_attrs=any",
                "connect_timeout=0"
            })
    void aUrlOfPsqlWithoutADatabaseConnects(String options) {
        assertWorks(KvStores.open(url().replace("/postgres?", "?") + "&" + options));
    }

    @Test
    void theOptionsOfAUrlReachTheServer() {
        run(url(), "CREATE SCHEMA " + name);
        assertWorks(KvStores.open(url() + "&options=-c%20search_path%3D" + name));
        assertThat(run(url(), "SELECT count(*) FROM " + name + ".revtree_refs")).isEqualTo("1");

        assertThatThrownBy(() -> assertWorks(KvStores.open(url() + "&options=-c%20default_transaction_read_only%3Don")))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContaining("may only read");
    }

    @Test
    void anInterruptOfTheWaitForAConnectionIsNoOutage() throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(PlainPostgres.dataSource(url()));
            pool.setMaximumPoolSize(1);
            try (KvStore store = openOn(pool::getConnection)) {
                FutureTask<Boolean> read = new FutureTask<>(() -> store.readRef("r") == null && Thread.interrupted());
                Thread reader = new Thread(read);
                Connection only = pool.getConnection();
                reader.start();
                Eventually.holds(
                        "the read waits", () -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
                reader.interrupt();
                Eventually.holds("the interrupt is noticed", () -> read.isDone() || !reader.isInterrupted());
                only.close();

                assertThat(read.get()).isTrue();
            }
        }
    }
}
