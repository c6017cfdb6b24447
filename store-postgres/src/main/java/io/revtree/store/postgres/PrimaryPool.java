package io.revtree.store.postgres;

import com.zaxxer.hikari.HikariDataSource;
import io.revtree.store.HostPort;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** A pool of connections to the primary among the hosts of a URL. It starts with the first request. Thread-safe. */
final class PrimaryPool implements ConnectionSource {

    /** A request asks again until its own time is over, so it soon notices that the store was closed. */
    private static final long WAIT_MILLIS = 250;

    private final HikariDataSource pool = new HikariDataSource();
    private final DriverSettings settings;
    private volatile int lastPrimary;

    PrimaryPool(DriverSettings settings, int size, Duration connectTimeout) {
        this.settings = settings;
        pool.setDataSource(new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return connectToPrimary();
            }
        });
        pool.setPoolName("revtree-postgres");
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(1);
        pool.setConnectionTimeout(WAIT_MILLIS);
        pool.setValidationTimeout(Math.max(WAIT_MILLIS, connectTimeout.toMillis()));
    }

    @Override
    public Connection borrow() throws SQLException {
        try {
            return pool.getConnection();
        } catch (SQLTransientConnectionException e) {
            throw e.getCause() instanceof SQLException lastFailure ? lastFailure : e;
        }
    }

    /** The driver could search too, but it would report only the last host's failure, and find no line for several hosts in .pgpass. */
    private Connection connectToPrimary() throws SQLException {
        List<HostPort> hosts = settings.hosts();
        Properties properties = settings.properties();
        Map<HostPort, SQLException> failures = new LinkedHashMap<>();
        for (int i = 0, first = lastPrimary; i < hosts.size(); i++) {
            int index = (first + i) % hosts.size();
            try {
                Connection connection = connect(settings.jdbcUrl(hosts.get(index)), properties);
                lastPrimary = index;
                return connection;
            } catch (SQLException e) {
                failures.put(hosts.get(index), e);
            }
        }
        throw PostgresFaults.noPrimary(failures, properties.getProperty("user"));
    }

    /**
     * A pooler such as PgBouncer may give each transaction another session, which lacks the prepared statements. It shows itself by
     * announcing a process id that is not the server's.
     */
    private static Connection connect(String url, Properties properties) throws SQLException {
        Connection connection = Objects.requireNonNull(new Driver().connect(url, properties));
        try (Statement statement = connection.createStatement();
                ResultSet process = statement.executeQuery("SELECT pg_backend_pid() WHERE NOT pg_is_in_recovery()")) {
            if (!process.next()) {
                throw new SQLException("the server is a standby", PostgresFaults.UNREACHABLE);
            }
            PGConnection own = connection.unwrap(PGConnection.class);
            own.setPrepareThreshold(process.getInt(1) == own.getBackendPID() ? 1 : 0);
            connection.setNetworkTimeout(Runnable::run, 0); // the socket's timeout is only for the login
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public void discardAll() {
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    @Override
    public void close() {
        boolean interrupted = Thread.interrupted(); // the pool would stop halfway
        pool.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
