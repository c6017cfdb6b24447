package io.revtree.store.postgres;

import io.revtree.store.HostPort;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.TlsSettings;
import io.revtree.store.UnacknowledgedWriteException;
import io.revtree.store.UnknownOutcomeException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLWarning;

/**
 * The translation of SQLSTATE codes into the exceptions of a store. An error that the server reports for a statement has rolled it back.
 * Any other failure, and the end of a session, can come after the commit.
 *
 * @param place the servers, for messages
 */
record PostgresFaults(String place, PostgresTables tables) {

    static final String UNREACHABLE = "08001";
    static final String READ_ONLY = "25006";

    /** Connection exceptions, which include the errors of PgBouncer, and a server that ends its sessions. */
    private static final String SESSION_ENDED = "08...|57P..";

    /** A standby, a conflict of transactions, a lack of memory or of connections, and the timeouts of locks and statements. */
    private static final String PASSING = READ_ONLY + "|40...|53[23]00|55P03|57014";

    /** Translates the failure of a statement. {@code mayHaveWritten} is false if a repetition would do no harm. */
    StoreException ofStatement(
            SQLException failure, boolean mayHaveWritten, boolean isReadOnlyUser, boolean hasTables) {
        if (hasTables && state(failure).equals("42501")) {
            // A server that is meant to only read sends this to each writer, so it has no address.
            return new StoreException(
                    "PostgreSQL: " + words(failure) + "; connect as a user who may write, or let an administrator run: "
                            + grant(),
                    failure);
        }
        String text = place + ": " + (isReadOnlyUser ? "the user may only read" : words(failure));
        if (isAnswerLost(failure)) {
            text += "; check the server, any synchronous standby, the network and requestTimeout";
            return mayHaveWritten
                    ? new UnknownOutcomeException(text + ". The write may have happened", failure)
                    : new StoreUnavailableException(text, failure);
        }
        text += switch (state(failure)) {
            case READ_ONLY -> "; connect to the primary, as a user who may write";
            case "57014", "55P03" ->
                "; look for locks and a missing synchronous standby in pg_stat_activity, or raise requestTimeout";
            case "53100" -> "; free some space on the server's disk";
            case "42P05", "26000" -> "; behind PgBouncer, give the DataSource prepareThreshold=0";
            case "42P01" -> "; restore the tables, or open the store again to begin with an empty one";
            case "42501", "3F000" ->
                "; the user needs USAGE on an existing schema, and an administrator must run there: "
                        + tables.definition()
                        + grant();
            default -> "";
        };
        return state(failure).matches(PASSING) && !isReadOnlyUser
                ? new StoreUnavailableException(text, failure)
                : new StoreException(text, failure);
    }

    private String grant() {
        return tables.sql("GRANT SELECT, INSERT, UPDATE, DELETE ON {blobs}, {refs}, {moments} TO the_user;");
    }

    /** Translates a failure to get a connection. Settings that worked before may work again, as after the rotation of a password. */
    StoreException ofLogin(SQLException failure, boolean workedBefore) {
        String text = place + " gives no connection: " + words(failure);
        return workedBefore || isDown(failure)
                ? new StoreUnavailableException(text, failure)
                : new StoreException(text, failure);
    }

    /** Combines the failures of all hosts. The user's name is left out, since a URL may have it from a secret. */
    static SQLException noPrimary(Map<HostPort, SQLException> failures, String user) {
        StringJoiner text = new StringJoiner(". ");
        failures.forEach((host, failure) -> text.add((failures.size() == 1 ? "" : host + ": ")
                + loginProblem(failure).replace('"' + user + '"', "***")));
        // A refusal matters most, and then a server that answers and may yet become the primary.
        SQLException decisive = Collections.min(
                failures.values(),
                Comparator.comparing(PostgresFaults::isDown).thenComparing(failure -> failure.getCause() != null));
        return new SQLException(text.toString(), decisive.getSQLState(), decisive.getCause());
    }

    private static String loginProblem(SQLException failure) {
        if (state(failure).equals(UNREACHABLE)) {
            return failure.getCause() == null
                    ? "the server is a standby or read-only; list the primary in the URL, and check target_session_attrs"
                    : failure.getCause() + "; check the address, and that the server runs";
        }
        String remedy = switch (state(failure)) {
            case "08006" -> "sslmode, the host's name, and the files sslrootcert (ca), sslcert and sslkey";
            case "08P01" -> "the login, and the log of any pooler";
            default -> "the database, the user, sslmode, and the password in the URL, PGPASSWORD or .pgpass";
        };
        return words(failure) + (isDown(failure) ? "" : "; check " + remedy);
    }

    /** Throws if an administrator has cancelled the wait for a synchronous standby, after which the server reports success. */
    void checkAcknowledged(@Nullable SQLWarning warnings) {
        for (SQLWarning next = warnings; next != null; next = next.getNextWarning()) {
            if (next instanceof PSQLWarning warning
                    && "SyncRepWaitForLSN"
                            .equals(warning.getServerErrorMessage().getRoutine())) {
                throw new UnacknowledgedWriteException(
                        place + " has the write, but its synchronous standby may not; check the standby", warning);
            }
        }
    }

    StoreException closed() {
        return new StoreException("the store in " + place + " is closed");
    }

    static SQLException standby() {
        return new SQLException("the server is a standby", READ_ONLY);
    }

    static boolean hasLostPrimary(SQLException failure) {
        return isAnswerLost(failure) || state(failure).equals(READ_ONLY);
    }

    private static boolean isAnswerLost(SQLException failure) {
        for (SQLException next = failure; next != null; next = next.getNextException()) {
            boolean answered = state(next).equals(READ_ONLY)
                    || (next instanceof PSQLException e && e.getServerErrorMessage() != null);
            if (!answered || state(next).matches(SESSION_ENDED)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isDown(SQLException failure) {
        return state(failure).matches("|" + UNREACHABLE + "|57P..|53300") || TlsSettings.isCutOff(failure);
    }

    private static String state(SQLException failure) {
        return Objects.requireNonNullElse(failure.getSQLState(), "");
    }

    private static String words(SQLException failure) {
        return String.valueOf(failure.getMessage()).replaceAll("^(ERROR|FATAL): |\\.?(\\n(?s).*)?$", "");
    }
}
