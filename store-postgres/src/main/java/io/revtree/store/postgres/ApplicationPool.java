package io.revtree.store.postgres;

import io.revtree.store.StoreException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * The application's data source, which may be a proxy that joins the thread's transaction, or chooses a database for each thread. The
 * driver knows both without a round trip, as long as its URL stays the same. Thread-safe.
 */
final class ApplicationPool implements ConnectionSource {

    private final DataSource source;

    /** The database in which the store was opened, with the last URL that led there. */
    private record Home(String identity, String url) {}

    private volatile @Nullable Home home;

    ApplicationPool(DataSource source) {
        this.source = source;
    }

    @Override
    public Connection borrow() throws SQLException {
        return source.getConnection();
    }

    @Override
    public void check(Connection connection) throws SQLException {
        if (isInTransaction(connection) && !isOnlySetUp(connection)) {
            throw new StoreException(
                    "the DataSource lends a connection with an open transaction, which the store must neither"
                            + " join nor end; give the store a plain pool with auto-commit, not a proxy that joins transactions");
        }
        // Logins are rotated, but any other parameter may select the server, as that of a socket factory does.
        String url = String.valueOf(connection.getMetaData().getURL()).replaceAll("(?<=[?&])(user|password)=[^&]*", "");
        Home known = home;
        if (known != null && known.url().equals(url)) {
            return;
        }
        Home found = new Home(identityOf(connection, url), url);
        if (known != null && !known.identity().equals(found.identity())) {
            throw new StoreException("the store was opened on " + shown(known.url())
                    + ", but the DataSource lends a connection to another database, " + shown(url)
                    + "; give each store the pool of one database, not a routing DataSource");
        }
        home = found;
    }

    /** Returns a name that a database shares only with its physical copies, since a failover can change the URL. Without the right, it is the URL. */
    private static String identityOf(Connection connection, String url) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT system_identifier || '/' || current_database() FROM pg_control_system()")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).matches("42...|0A000")) { // no right, or no such function
                throw e;
            }
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            return url;
        }
    }

    private static boolean isInTransaction(Connection connection) throws SQLException {
        // A wrapper that hides the driver is trusted only with auto-commit.
        return connection.isWrapperFor(BaseConnection.class)
                ? connection.unwrap(BaseConnection.class).getTransactionState() != TransactionState.IDLE
                : !connection.getAutoCommit();
    }

    /**
     * Returns whether the open transaction is the pool's own. Without auto-commit, HikariCP leaves one behind when it sets the schema or
     * tests a connection. Its bare connection has no other user: a proxy that shares one must wrap it, to keep it from being closed.
     */
    private static boolean isOnlySetUp(Connection connection) throws SQLException {
        if (connection.getAutoCommit() || !connection.getClass().getName().endsWith(".HikariProxyConnection")) {
            return false;
        }
        try (Statement statement = connection.createStatement();
                ResultSet unwritten = statement.executeQuery("SELECT 1 WHERE txid_current_if_assigned() IS NULL")) {
            return unwritten.next();
        }
    }

    private static String shown(String url) {
        return url.replaceFirst("\\?.*", "?...");
    }
}
