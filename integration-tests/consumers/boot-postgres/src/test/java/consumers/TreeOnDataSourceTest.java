package consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import consumers.inventory.Device;
import consumers.inventory.Inventory;
import io.revtree.ConfigRoot;
import io.revtree.store.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A tree in the database of an application. Each test starts with an empty database, and a script for Flyway. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class TreeOnDataSourceTest {

    private static final int POOL_SIZE = 10;
    private static final StoreUrl SERVER = StoreUrl.parse(System.getProperty("postgres").replace("{tree}", "t"));
    private static final String HOST = SERVER.hosts(5432).get(0).toString();

    private final String database = "boot_" + UUID.randomUUID().toString().replace("-", "");
    private final JdbcTemplate admin = new JdbcTemplate(unpooled(SERVER.path().substring(1)));
    private final HikariDataSource pool = new HikariDataSource();
    private ApplicationContextRunner application;

    @EnableAutoConfiguration
    static class Application {}

    /** Asks for the tree before the database. */
    static class Orders {

        private final ConfigRoot root;
        private final JdbcTemplate jdbc;
        private final CountDownLatch freeConnections = new CountDownLatch(POOL_SIZE);

        Orders(ConfigRoot root, JdbcTemplate jdbc) {
            this.root = root;
            this.jdbc = jdbc;
        }

        @Transactional
        public String place() throws InterruptedException {
            String id = UUID.randomUUID().toString();
            jdbc.update("INSERT INTO orders VALUES (?)", id);
            freeConnections.countDown();
            freeConnections.await();
            root.add("/devices", Device.newBuilder().setId(id).build());
            return id;
        }
    }

    private static String jdbcUrl(String database) {
        return "jdbc:postgresql://" + HOST + "/" + database + "?sslmode=disable";
    }

    private static DataSource unpooled(String database) {
        return new DriverManagerDataSource(jdbcUrl(database), SERVER.user(), SERVER.password());
    }

    @BeforeEach
    void createDatabase(@TempDir Path scripts) throws IOException {
        admin.execute("CREATE DATABASE " + database);
        Files.writeString(scripts.resolve("V1__orders.sql"), "CREATE TABLE orders (id text);");
        pool.setJdbcUrl(jdbcUrl(database));
        pool.setUsername(SERVER.user());
        pool.setPassword(SERVER.password());
        pool.setMaximumPoolSize(POOL_SIZE);
        application = new ApplicationContextRunner()
                .withUserConfiguration(Application.class)
                .withBean(Orders.class)
                .withPropertyValues(
                        "spring.datasource.url=" + jdbcUrl(database),
                        "spring.datasource.username=" + SERVER.user(),
                        "spring.datasource.password=" + SERVER.password(),
                        "spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE,
                        "spring.flyway.locations=filesystem:" + scripts,
                        "revtree.url=postgresql:?requestTimeout=1m",
                        "revtree.root-type=" + Inventory.class.getName());
    }

    @AfterEach
    void noConnectionStaysOpen() {
        pool.close();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> admin.queryForList("SELECT pid FROM pg_stat_activity WHERE datname = ?", database).isEmpty());
    }

    /** Returns an application with a data source of its own, whose properties name another database. */
    private ApplicationContextRunner on(DataSource source) {
        return application
                .withBean(DataSource.class, () -> source)
                .withPropertyValues("spring.datasource.url=" + jdbcUrl("missing"));
    }

    private ApplicationContextRunner withServerInUrl() {
        return application.withPropertyValues("revtree.url=postgresql://%s:%s@%s/%s?sslmode=disable&connectTimeout=1m&requestTimeout=1m"
                .formatted(SERVER.user(), SERVER.password(), HOST, database));
    }

    private int rows(String table) {
        return new JdbcTemplate(unpooled(database)).queryForObject("SELECT count(*) FROM " + table, Integer.class);
    }

    private void placeTwentyOrders(ApplicationContext context) throws Exception {
        Callable<String> request = context.getBean(Orders.class)::place;
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<String> id : threads.invokeAll(Collections.nCopies(20, request))) {
                assertThat(context.getBean(ConfigRoot.class).exists("/devices/" + id.get())).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(rows("orders")).isEqualTo(20);
        assertThat(rows("revtree_refs")).isPositive();
    }

    @Test
    void twentyTransactionsOnAPoolOfTenAllSucceedBesideFlyway() {
        application.run(this::placeTwentyOrders);
    }

    @Test
    void theyAlsoSucceedOnAPoolBehindProxies() {
        on(new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(new DelegatingDataSource(pool))))
                .run(this::placeTwentyOrders);
    }

    @Test
    void flywayAlsoRunsFirstIfTheUrlNamesTheServer() {
        withServerInUrl().run(this::placeTwentyOrders);
    }

    static class ConfiguredByTree extends DelegatingDataSource {
        ConfiguredByTree(ConfigRoot root, String database) {
            super(unpooled(database));
        }
    }

    @Test
    void aDataSourceMayDependOnTheTree() {
        withServerInUrl()
                .withBean(ConfiguredByTree.class, database)
                .withPropertyValues("spring.flyway.baseline-on-migrate=true", "spring.flyway.baseline-version=0")
                .run(this::placeTwentyOrders);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTreeStaysOutOfTheTransactionsOfTheApplication(boolean isPooled) {
        on(new TransactionAwareDataSourceProxy(isPooled ? pool : unpooled(database))).run(context -> {
            ConfigRoot root = context.getBean(ConfigRoot.class);
            JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
            context.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                jdbc.execute("SELECT pg_advisory_xact_lock(7)");
                root.refresh();
                assertThat(rows("pg_locks WHERE locktype = 'advisory' AND objid = 7")).isOne();
                jdbc.update("INSERT INTO orders VALUES ('olt-01')");
                root.add("/devices", Device.newBuilder().setId("olt-01").build());
                transaction.setRollbackOnly();
            });
            assertThat(rows("orders")).isZero();
            assertThat(root.refresh().exists("/devices/olt-01")).isTrue();
        });
    }

    @Test
    void aProxyThatSelectsTheSchemaIsKeptWithAWarning(CapturedOutput log) {
        new JdbcTemplate(pool).execute("CREATE SCHEMA shop");
        DataSource proxy = new DelegatingDataSource(pool) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setSchema("shop");
                return connection;
            }
        };

        on(proxy).run(context -> assertThat(rows("shop.revtree_refs")).isPositive());

        assertThat(log).contains("shares the application's DataSource");
    }

    @Test
    void aPasswordThatChangesInThePoolOfTheApplicationReachesTheTree() {
        admin.execute("CREATE USER " + database + " SUPERUSER PASSWORD 'first'");
        pool.setUsername(database);
        pool.setPassword("first");
        on(pool).run(context -> {
            admin.execute("ALTER USER " + database + " PASSWORD 'second'");
            pool.getHikariConfigMXBean().setPassword("second");
            admin.queryForList("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = ?", database);

            assertThat(context.getBean(ConfigRoot.class).refresh().count("/devices")).isZero();
        });
    }

    @Test
    void aRoutingDataSourceIsRefusedEvenBehindAProxy() {
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return "a";
            }
        };
        routing.setTargetDataSources(Map.of("a", pool));
        routing.afterPropertiesSet();

        on(new DelegatingDataSource(routing)).run(context -> assertThat(context)
                .getFailure()
                .hasMessageContainingAll("routes between databases", "postgresql://USER@HOST/DATABASE"));
    }
}
