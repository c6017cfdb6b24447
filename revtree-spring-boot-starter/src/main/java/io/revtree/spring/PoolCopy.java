package io.revtree.spring;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/**
 * A small pool with the settings of the application's HikariCP pool. On a shared pool, transactions that hold all connections would wait
 * for their commits to the tree, and these for a connection. Thread-safe.
 */
final class PoolCopy extends HikariDataSource {

    /** The store holds a connection for only one request, and writes concurrent commits together. */
    private static final int CONNECTIONS_MAX = 4;

    private final HikariDataSource original;

    private PoolCopy(HikariDataSource original) {
        this.original = original;
        original.copyStateTo(this);
        setPoolName("revtree");
        setMaximumPoolSize(CONNECTIONS_MAX);
        setMinimumIdle(1);
        setAutoCommit(true);
    }

    /**
     * Copies the pool behind a data source.
     *
     * @throws SQLException if it has no such pool, or if the copy would not reach the same tables
     */
    static PoolCopy of(DataSource source) throws SQLException {
        if (!source.isWrapperFor(HikariDataSource.class)) {
            throw new SQLException(source.getClass().getName() + " is not a HikariCP pool");
        }
        PoolCopy copy = new PoolCopy(source.unwrap(HikariDataSource.class));
        try {
            // A proxy or a subclass can change each connection. Without that, the store might find no tree, and create
            // another.
            if (source.getClass() != HikariDataSource.class && !session(source).equals(session(copy))) {
                throw new SQLException(
                        source.getClass().getName() + " changes the database, user or schema of its pool");
            }
            return copy;
        } catch (SQLException e) {
            copy.close();
            throw e;
        }
    }

    private static String session(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT (current_user, current_schemas(false))::text")) {
            row.next();
            return connection.getMetaData().getURL() + row.getString(1);
        }
    }

    /** Asks the original for each new connection, since applications rotate their passwords there. */
    @Override
    public Credentials getCredentials() {
        return original.getCredentials();
    }
}
