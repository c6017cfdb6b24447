package io.revtree.store.postgres;

import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.KvStore;
import io.revtree.store.KvStoreProvider;
import io.revtree.store.StoreOption;
import io.revtree.store.StoreUrl;
import io.revtree.store.TlsSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provider of stores in PostgreSQL, for URLs such as {@code postgresql://user@host:5432,host:5432/database?tree=name}. The scheme
 * {@code postgres} means the same.
 */
public final class PostgresStoreProvider implements KvStoreProvider {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.store.settings");

    private static final int TREE_LENGTH_MAX = 200;
    private static final Duration TIME_MIN = Duration.ofMillis(10);
    private static final Duration TIME_MAX = Duration.ofMinutes(10);

    private static final List<StoreOption> TREE_OPTIONS = List.of(
            new StoreOption("tree", "name of the tree; a database can hold several", "default"),
            new StoreOption("schema", "schema of the tables; default: the user's search_path", null),
            new StoreOption("requestTimeout", "longest wait for the answer to one request", "10s"),
            new StoreOption("pollInterval", "time between looks for the commits of other processes", "200ms"));

    private static final List<StoreOption> CONNECTION_OPTIONS = List.of(
            new StoreOption("connections", "greatest number of connections", "10"),
            new StoreOption("connectTimeout", "longest wait for a connection to one server", "5s"));

    private static final List<StoreOption> LIBPQ_OPTIONS = Stream.of(
                    named("as in libpq", "user password dbname port options application_name"),
                    named("as in libpq", "connect_timeout keepalives target_session_attrs channel_binding gssencmode"),
                    named("as in libpq", "ssl sslmode sslnegotiation sslrootcert sslcert sslkey"),
                    named("no effect", "keepalives_idle keepalives_interval keepalives_count tcp_user_timeout"),
                    named("no effect", "client_encoding fallback_application_name load_balance_hosts sslcompression"),
                    named("refused; write it before the path", "host"))
            .flatMap(options -> options)
            .toList();

    /** Creates the provider, as {@link java.util.ServiceLoader} does. */
    public PostgresStoreProvider() {}

    private static Stream<StoreOption> named(String meaning, String names) {
        return Stream.of(names.split(" ")).map(name -> new StoreOption(name, meaning, null));
    }

    @Override
    public Set<String> schemes() {
        return Set.of("postgresql", "postgres");
    }

    @Override
    public List<StoreOption> options() {
        return Stream.of(TREE_OPTIONS, CONNECTION_OPTIONS, LIBPQ_OPTIONS, TlsSettings.options())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public KvStore open(StoreUrl url) {
        long seconds = url.number("connect_timeout", 5, 0, TIME_MAX.toSeconds());
        Duration timeout = url.duration(
                "connectTimeout", seconds == 0 ? TIME_MAX : Duration.ofSeconds(seconds), TIME_MIN, TIME_MAX);
        DriverSettings settings = new DriverSettings(url, timeout, System::getenv);
        settings.warnings().forEach(LOG::warn);
        int size = (int) url.number("connections", 10, 1, 1_000);
        return openOn(url, new PrimaryPool(settings, size, timeout), "PostgreSQL at " + settings);
    }

    /**
     * Opens a store on the application's pool of connections, which stays open when the store is closed. The store borrows a connection for
     * each request, and never takes part in a transaction of the application. A request fails if its connection is within such a
     * transaction, or leads to another database than the first one.
     *
     * @param url a URL without a server, such as {@code postgresql:?tree=inventory}. Its other options are {@code schema},
     *     {@code requestTimeout} and {@code pollInterval}
     * @param dataSource gives connections of pgjdbc to the primary server
     * @return the store
     * @throws InvalidStoreUrlException if the URL has a setting that only the data source can have
     * @throws io.revtree.store.StoreException if the store cannot be used
     */
    public static KvStore open(StoreUrl url, DataSource dataSource) {
        if (url.hasAuthority() || !url.path().matches("/?")) {
            throw new InvalidStoreUrlException(
                    url + " names a server or a database, which the DataSource selects; write postgresql:?tree=NAME");
        }
        url.checkOptions(TREE_OPTIONS);
        return openOn(url, new ApplicationPool(dataSource), "PostgreSQL of the application's DataSource");
    }

    private static KvStore openOn(StoreUrl url, ConnectionSource connections, String place) {
        String tree = url.option("tree", "default");
        if (!tree.matches("\\P{Cntrl}{1," + TREE_LENGTH_MAX + "}")) {
            throw new InvalidStoreUrlException("option tree of " + url + " is not a name; write 1 to " + TREE_LENGTH_MAX
                    + " characters, without control characters");
        }
        Duration timeout = url.duration("requestTimeout", Duration.ofSeconds(10), TIME_MIN, TIME_MAX);
        Duration poll = url.duration("pollInterval", Duration.ofMillis(200), TIME_MIN, TIME_MAX);
        PostgresTables tables = PostgresTables.in(url.option("schema", ""));
        PostgresRequests requests = new PostgresRequests(connections, timeout, new PostgresFaults(place, tables));
        try {
            if (requests.open(Sql.of("SHOW fsync"), row -> row.getString(1)).contains("off")) {
                LOG.warn(
                        "{} has fsync = off, so a power failure can lose commits and damage the database; set fsync = on",
                        place);
            }
            return new PostgresStore(requests, tables, place, tree, poll);
        } catch (RuntimeException e) {
            requests.close();
            throw e;
        }
    }
}
