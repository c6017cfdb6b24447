package io.revtree.store.postgres;

import io.revtree.store.ReadRetries;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.postgres.Sql.RowReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The sender of statements. Each takes one round trip, has a time limit, and leaves nothing in its session, which a pooler or the
 * application may use next. Thread-safe.
 */
final class PostgresRequests {

    /**
     * The beginning of each transaction. A standby would answer reads with stale refs. Without a timeout in the server, abandoned
     * statements that wait for a lock would use up the database's connections. Every statement has one good plan, by the primary
     * key, which must hold even if the table was empty when the statement was prepared. The search path stays that of the first
     * request, since an application may give each tenant another one. A commit waits at least for the local disk, whatever the
     * database's other clients prefer.
     */
    private static final String PREAMBLE = """
            SELECT pg_is_in_recovery(), set_config('statement_timeout', ?, true), set_config('jit', 'off', true),
                set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true),
                set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'local'), true),
                set_config('search_path',
                    coalesce(?, replace(current_setting('search_path'), '"$user"', quote_ident(current_user))), true) AS path;
            """;

    /** Yields a row if the user or the URL is read-only. That lasts, whereas a read-only server or database may be in a switchover. */
    private static final Sql READ_ONLY_USER = Sql.of(
            "SELECT FROM pg_settings WHERE (name, setting) = ('default_transaction_read_only', 'on') AND source ~ 'user|client'");

    /** The client waits longer than the server, whose timeout has a known outcome. */
    private static final long GRACE_MILLIS = 1_000;

    private final ConnectionSource connections;
    private final Duration timeout;
    private final PostgresFaults faults;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, PostgresRequests::daemon, new ThreadPoolExecutor.DiscardPolicy());
    private volatile boolean hasConnected;
    private volatile @Nullable String searchPath;

    PostgresRequests(ConnectionSource connections, Duration timeout, PostgresFaults faults) {
        this.connections = connections;
        this.timeout = timeout;
        this.faults = faults;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Runs a query of a store that is opening, which does not wait for an address that may be mistyped. */
    <T> List<T> open(Sql query, RowReader<T> reader) {
        return ReadRetries.open(timeout, remaining -> attempt(List.of(query), reader, remaining, true));
    }

    /** Runs a statement that can be repeated after a lost answer. */
    <T> List<T> read(Sql query, RowReader<T> reader) {
        return retried(remaining -> attempt(List.of(query), reader, remaining, true));
    }

    /** Runs statements on one connection, and returns the rows of the last. They are repeated only if the last certainly had no effect. */
    <T> List<T> write(List<Sql> statements, RowReader<T> reader) {
        return retried(remaining -> attempt(statements, reader, timeout, false));
    }

    /**
     * Makes attempts, and holds an interrupt back until they end. The pool refuses an interrupted thread, and a virtual thread loses its
     * socket: the caller would take either for an outage.
     */
    private <T> T retried(ReadRetries.Attempt<T> attempt) {
        boolean interrupted = Thread.interrupted();
        try {
            return ReadRetries.read(timeout, attempt);
        } catch (StoreUnavailableException e) {
            if (!Thread.interrupted()) {
                throw e;
            }
            interrupted = true;
            return ReadRetries.read(timeout, attempt);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private <T> List<T> attempt(List<Sql> statements, RowReader<T> reader, Duration limit, boolean repeatable) {
        int sent = 0;
        boolean isReadOnlyUser = false;
        try (Connection connection = borrow()) {
            connections.check(connection);
            boolean autoCommit = connection.getAutoCommit();
            if (!autoCommit) {
                connection.setAutoCommit(true);
            }
            try {
                List<T> rows = List.of();
                while (sent < statements.size()) {
                    rows = execute(connection, statements.get(sent++), reader, limit);
                }
                return rows;
            } catch (SQLException e) {
                isReadOnlyUser = PostgresFaults.READ_ONLY.equals(e.getSQLState())
                        && execute(connection, READ_ONLY_USER, row -> true, limit)
                                .contains(true);
                throw e;
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        } catch (SQLException e) {
            if (PostgresFaults.hasLostPrimary(e) && !Thread.currentThread().isInterrupted()) {
                connections.discardAll();
            }
            // The first request looks for the tables, and one other creates them.
            boolean hasTables = searchPath != null
                    && !statements.get(0).text().endsWith(faults.tables().definition());
            throw faults.ofStatement(e, !repeatable && sent == statements.size(), isReadOnlyUser, hasTables);
        }
    }

    private Connection borrow() {
        checkOpen();
        try {
            Connection connection = connections.borrow();
            hasConnected = true;
            return connection;
        } catch (SQLException e) {
            throw faults.ofLogin(e, hasConnected);
        }
    }

    private <T> List<T> execute(Connection connection, Sql sql, RowReader<T> reader, Duration limit)
            throws SQLException {
        // A timeout of the socket would not end a large write to a frozen server.
        Future<?> abort = timer.schedule(
                () -> {
                    connection.abort(closing -> daemon(closing).start());
                    return true;
                },
                limit.toMillis() + GRACE_MILLIS,
                TimeUnit.MILLISECONDS);
        try (PreparedStatement statement = connection.prepareStatement(PREAMBLE + sql.text())) {
            statement.setString(1, String.valueOf(limit.toMillis()));
            statement.setString(2, searchPath);
            for (int i = 0; i < sql.values().size(); i++) {
                statement.setObject(i + 3, sql.values().get(i));
            }
            statement.execute();
            faults.checkAcknowledged(statement.getWarnings());
            try (ResultSet preamble = statement.getResultSet()) {
                if (preamble.next() && preamble.getBoolean(1)) {
                    throw PostgresFaults.standby();
                }
                searchPath = preamble.getString("path");
            }
            return statement.getMoreResults() ? rows(statement, reader) : List.of();
        } finally {
            abort.cancel(false);
        }
    }

    private static <T> List<T> rows(Statement statement, RowReader<T> reader) throws SQLException {
        List<T> rows = new ArrayList<>();
        try (ResultSet result = statement.getResultSet()) {
            while (result.next()) {
                rows.add(reader.read(result));
            }
        }
        return rows;
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "revtree-postgres-timeout");
        thread.setDaemon(true);
        return thread;
    }

    void checkOpen() {
        if (timer.isShutdown()) {
            throw faults.closed();
        }
    }

    void close() {
        timer.shutdown();
        connections.close();
    }
}
