package io.revtree.store.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.RequestThrottlingException;
import com.datastax.oss.driver.api.core.UnsupportedProtocolVersionException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.connection.BusyConnectionException;
import com.datastax.oss.driver.api.core.connection.ConnectionInitException;
import com.datastax.oss.driver.api.core.connection.FrameTooLongException;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.BootstrappingException;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import com.datastax.oss.driver.api.core.servererrors.InvalidConfigurationInQueryException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.TlsSettings;
import io.revtree.store.UnknownOutcomeException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Translates the driver's exceptions into a {@link StoreException} that names the problem and the remedy.
 *
 * <p>This class also decides whether a conditional write may have landed; the rules follow the source code of the
 * servers. The write has certainly not landed in these cases:
 *
 * <ul>
 *   <li>The request was not sent.
 *   <li>Too few replicas were up for the consensus itself: {@code Unavailable} at a serial level. At another level it
 *       can come from the commit phase, after the consensus.
 *   <li>The read before the proposal failed: {@code ReadTimeout} or {@code ReadFailure}. If any replica may have seen
 *       the proposal, the servers answer differently.
 * </ul>
 *
 * <p>In all other cases it may have landed: {@code WriteTimeout} of any type, since {@code CAS} stands for prepare or
 * propose and {@code SIMPLE} for the commit; {@code CAS_WRITE_UNKNOWN}; a failure, an overload, a lost connection, or
 * no answer in time.
 *
 * <p>A session of the application can send such a write again after {@code Unavailable}. If the first one had landed, the
 * answer to the second is that the ref held another value. Therefore the earlier faults of a request count too.
 */
final class CassandraFaults {

    /** Error text of servers that cannot read their own tables of roles and rights. */
    private static final String ROLES_UNREADABLE = "Unable to perform auth";

    private final String where;

    /** Completes "the servers". */
    private final String place;

    CassandraFaults(CassandraSettings settings) {
        where = settings.where();
        place = settings.hosts().isEmpty()
                ? "of the session"
                : "at " + settings.hosts().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    StoreException closed() {
        return new StoreException("this handle of the store " + where + " is closed; open another");
    }

    /** Returns the exception for a problem that concerns the whole store, for example a missing keyspace. */
    StoreException refused(String problemAndRemedy) {
        return new StoreException(where + ": " + problemAndRemedy);
    }

    StoreUnavailableException unavailable(String problemAndRemedy) {
        return new StoreUnavailableException(where + ": " + problemAndRemedy);
    }

    StoreException opening(Throwable e) {
        String problem = permanentProblem(e);
        return problem == null
                ? new StoreUnavailableException(where + " cannot be opened: " + temporaryProblem(e), e)
                : new StoreException(where + " cannot be opened: " + problem, e);
    }

    /**
     * Returns the exception for a failed change of the schema. If it may have landed, it must not be repeated at once: two
     * nodes can create two tables of the same name.
     */
    StoreException changingSchema(Throwable e) {
        return isUnsent(e) || permanentProblem(e) != null
                ? opening(e)
                : new UnknownOutcomeException(
                        where + " cannot be opened: its tables may have been created or not: " + temporaryProblem(e)
                                + ", and open the store again",
                        e);
    }

    StoreException reading(Throwable e) {
        String problem = permanentProblem(e);
        return problem == null
                ? new StoreUnavailableException(where + " cannot be read: " + temporaryProblem(e), e)
                : new StoreException(where + " cannot be read: " + problem, e);
    }

    /**
     * Returns the exception for a failed write or delete of blobs. Both are idempotent, so the driver may have sent
     * them twice.
     */
    StoreException writing(Throwable e) {
        String problem = permanentProblem(e);
        if (problem != null) {
            return new StoreException("blobs in " + where + " cannot be written: " + problem, e);
        }
        return isUnsent(e) || e instanceof UnavailableException
                ? new StoreUnavailableException("blobs in " + where + " cannot be written: " + temporaryProblem(e), e)
                : new UnknownOutcomeException(
                        "a write of blobs to " + where + " may have landed or not: " + temporaryProblem(e), e);
    }

    /**
     * Checks the answer to a conditional write that found another value.
     *
     * @throws UnknownOutcomeException if the write was sent before, and may have landed then
     */
    void checkSentOnce(String ref, ExecutionInfo answer) {
        for (Map.Entry<Node, Throwable> earlier : answer.getErrors()) {
            if (!hasCertainlyNotMoved(earlier.getValue())) {
                throw moving(ref, earlier.getValue());
            }
        }
    }

    /** Returns the exception for a failed conditional write. */
    StoreException moving(String ref, Throwable e) {
        String problem = permanentProblem(e);
        if (problem != null) {
            return new StoreException("ref " + ref + " in " + where + " cannot be moved: " + problem, e);
        }
        return hasCertainlyNotMoved(e)
                ? new StoreUnavailableException(
                        "ref " + ref + " in " + where + " was not moved: " + temporaryProblem(e), e)
                : new UnknownOutcomeException(
                        "ref " + ref + " in " + where + " may have been moved or not: " + temporaryProblem(e), e);
    }

    private static boolean hasCertainlyNotMoved(Throwable e) {
        ExecutionInfo request = e instanceof DriverException fault ? fault.getExecutionInfo() : null;
        return hasNotMovedBy(e)
                && (request == null
                        || request.getErrors().stream()
                                .map(Map.Entry::getValue)
                                .allMatch(CassandraFaults::hasNotMovedBy));
    }

    private static boolean hasNotMovedBy(Throwable e) {
        return isUnsent(e)
                || (e instanceof UnavailableException unavailable
                        && unavailable.getConsistencyLevel().isSerial())
                || e instanceof ReadTimeoutException
                || e instanceof ReadFailureException;
    }

    /** Returns whether a read failed because it took too long, so that a read of fewer rows may succeed. */
    static boolean isTooSlow(Throwable e) {
        return e instanceof ReadTimeoutException
                || e instanceof ReadFailureException
                || e instanceof DriverTimeoutException;
    }

    private static boolean isUnsent(Throwable e) {
        if (e instanceof AllNodesFailedException all) {
            return errors(all).allMatch(CassandraFaults::isUnsent);
        }
        return e instanceof NodeUnavailableException
                || e instanceof BusyConnectionException
                || e instanceof BootstrappingException
                || e instanceof RequestThrottlingException
                || e instanceof ConnectException
                || e instanceof Unsent;
    }

    /** Returns the problem and its remedy if a retry cannot help, otherwise null. */
    private @Nullable String permanentProblem(Throwable e) {
        if (e instanceof AllNodesFailedException all) {
            return errors(all)
                    .map(this::permanentProblem)
                    .filter(found -> found != null)
                    .findFirst()
                    .orElse(null);
        }
        AuthenticationException login = causeOf(e, AuthenticationException.class);
        if (isRolesUnreadable(login == null ? e : login)) {
            return null;
        }
        if (login != null) {
            return "the servers " + place + " refuse this user or password; check both in the URL (user:password@host)";
        }
        SSLException tls = causeOf(e, SSLException.class);
        if (tls != null && !TlsSettings.isCutOff(tls)) {
            return "TLS with the servers " + place + " fails: " + tls.getMessage()
                    + "; check that they use TLS (option tls), that ca holds the authority that signed their"
                    + " certificate, that the certificate names their address (verifyHost), and, if they require a"
                    + " client certificate, that keystore holds one that they trust";
        }
        if (e instanceof UnauthorizedException) {
            return e.getMessage()
                    + "; grant the role of this URL SELECT and MODIFY on the keyspace, and CREATE for create=true";
        }
        if (e instanceof InvalidConfigurationInQueryException) {
            return e.getMessage() + "; check replication and the names of datacentres";
        }
        if (e instanceof QueryValidationException) {
            return e.getMessage() + "; " + remedyOfRefusal(String.valueOf(e.getMessage()));
        }
        if (e instanceof FrameTooLongException) {
            return e.getMessage() + "; raise native_transport_max_frame_size of the servers";
        }
        if (e instanceof UnsupportedProtocolVersionException) {
            return e.getMessage() + "; Cassandra 4.0 or newer is needed";
        }
        if (e instanceof IllegalStateException && String.valueOf(e.getMessage()).contains("from different DCs")) {
            return "the hosts " + place.substring(3) + " are in several datacentres; name one of these as dc";
        }
        if (e instanceof StoreException) {
            return e.getMessage();
        }
        return null;
    }

    private static boolean isRolesUnreadable(Throwable e) {
        return String.valueOf(e.getMessage()).contains(ROLES_UNREADABLE);
    }

    /** Returns the remedy for a query that the servers refuse. */
    private static String remedyOfRefusal(String problem) {
        if (problem.contains("too large") || problem.contains("exceed")) {
            return "configure the servers to accept blobs of " + CassandraStore.LIMITS.blobBytesMax()
                    + " bytes (max_mutation_size, guardrails)";
        }
        if (problem.contains("USING TIMESTAMP")) {
            return "set user_timestamps_enabled: true on the servers, because blobs are dated by their writers";
        }
        if (problem.contains("tablets")) {
            return "create the keyspace with tablets = {'enabled': false}";
        }
        return "check that the keyspace and its revtree tables are as they were created";
    }

    private String temporaryProblem(Throwable e) {
        if (e instanceof NoNodeAvailableException) {
            return "none of the servers " + place + " can be reached; check that they run, the password, and dc";
        }
        if (e instanceof AllNodesFailedException all) {
            return all.getAllErrors().entrySet().stream()
                    .map(entry -> entry.getKey().getEndPoint() + ": "
                            + temporaryProblem(
                                    entry.getValue().get(entry.getValue().size() - 1)))
                    .collect(Collectors.joining("; "));
        }
        if (isRolesUnreadable(e)) {
            return e.getMessage() + "; check the nodes that have replicas of system_auth, and give it more replicas";
        }
        Throwable host = causeOf(e, UnknownHostException.class);
        if (host != null || causeOf(e, UnresolvedAddressException.class) != null) {
            return "the name of the host is unknown; check the URL";
        }
        Throwable refused = causeOf(e, ConnectException.class);
        if (refused != null) {
            return refused.getMessage() + "; check that the server runs, and its host and port";
        }
        if (e instanceof NodeUnavailableException) {
            return "not connected; check that the server runs";
        }
        if (e instanceof UnavailableException few) {
            return few.getAlive() + " replicas are up and " + few.getConsistencyLevel() + " needs " + few.getRequired()
                    + "; start those that are down, or check the keyspace's replication"
                    + (few.getConsistencyLevel().isSerial() ? ", or wait until nodes have joined or left" : "")
                    + reportedBy(few);
        }
        if (e instanceof WriteTimeoutException late) {
            return late.getReceived() + " of " + late.getBlockFor() + " replicas answered in time at "
                    + late.getConsistencyLevel() + " (" + late.getWriteType() + "); check the nodes and their load"
                    + reportedBy(late);
        }
        if (e instanceof ReadTimeoutException late) {
            return late.getReceived() + " of " + late.getBlockFor() + " replicas answered in time at "
                    + late.getConsistencyLevel() + "; check the nodes and their load" + reportedBy(late);
        }
        if (e instanceof WriteFailureException || e instanceof ReadFailureException) {
            return e.getMessage() + "; the reason is in the logs of the servers" + reportedBy((CoordinatorException) e);
        }
        if (e instanceof DriverTimeoutException) {
            return e.getMessage() + "; check the servers " + place + ", or raise requestTimeout";
        }
        if (e instanceof ConnectionInitException) {
            return e.getMessage() + "; check the servers, and whether they use TLS";
        }
        return e + "; check the servers " + place;
    }

    private static String reportedBy(CoordinatorException e) {
        Node coordinator = e.getCoordinator();
        return coordinator == null ? "" : ", as " + coordinator.getEndPoint() + " says";
    }

    private static Stream<Throwable> errors(AllNodesFailedException all) {
        return all.getAllErrors().entrySet().stream().map(Map.Entry::getValue).flatMap(List::stream);
    }

    /**
     * Returns the first exception of a type among the causes and what they suppress. When a connection fails, the
     * informative exception ("refused") can be suppressed by another ("closed").
     */
    private static <T extends Throwable> @Nullable T causeOf(Throwable e, Class<T> type) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
            for (Throwable beside : cause.getSuppressed()) {
                if (type.isInstance(beside)) {
                    return type.cast(beside);
                }
            }
        }
        return null;
    }

    /** Thrown when a request was not sent, because it would have had to wait too long for others. */
    static final class Unsent extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Unsent(String message) {
            super(message);
        }
    }
}
