package io.revtree.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.connection.BusyConnectionException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.ConnectionInitException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.CASWriteUnknownException;
import com.datastax.oss.driver.api.core.servererrors.DefaultWriteType;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.ServerError;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.WriteType;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.StoreUrl;
import io.revtree.store.UnknownOutcomeException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Translation of the driver's exceptions:")
class CassandraFaultsTest {

    private static final ConsistencyLevel SERIAL = DefaultConsistencyLevel.SERIAL;
    private static final ConsistencyLevel LOCAL_SERIAL = DefaultConsistencyLevel.LOCAL_SERIAL;
    private static final ConsistencyLevel QUORUM = DefaultConsistencyLevel.QUORUM;

    private final Node node = node("10.0.0.1");
    private final CassandraFaults faults = new CassandraFaults(
            CassandraSettings.of(StoreUrl.parse("cassandra://me:pass-word@10.0.0.1,10.0.0.2:9043/ks?tree=t")));

    @Test
    @DisplayName("a move that timed out, failed or lost its answer may have landed, in any phase")
    void aMoveThatTimedOutMayHaveLanded() {
        for (WriteType type : DefaultWriteType.values()) {
            assertMayHaveMoved(new WriteTimeoutException(node, SERIAL, 1, 2, type));
            assertMayHaveMoved(new WriteTimeoutException(node, QUORUM, 0, 2, type));
            assertMayHaveMoved(new WriteFailureException(node, QUORUM, 1, 2, type, 1, Map.of()));
        }
        assertMayHaveMoved(new CASWriteUnknownException(node, SERIAL, 1, 2));
        assertMayHaveMoved(new DriverTimeoutException("Query timed out after PT10S"));
        assertMayHaveMoved(new ClosedConnectionException("Lost connection to remote peer"));
        assertMayHaveMoved(new HeartbeatException(new InetSocketAddress("10.0.0.1", 9042), "heartbeat", null));
        assertMayHaveMoved(new OverloadedException(node, "too many hints"));
        assertMayHaveMoved(new ServerError(node, "java.lang.AssertionError"));
        assertMayHaveMoved(new IllegalStateException("Session is closed"));
    }

    @Test
    @DisplayName(
            "a move has not landed if the consensus had too few replicas, but may have if only the commit phase had")
    void tooFewReplicasForTheAgreementIsCertain() {
        assertNotMoved(new UnavailableException(node, SERIAL, 2, 1));
        assertNotMoved(new UnavailableException(node, LOCAL_SERIAL, 2, 1));
        assertMayHaveMoved(new UnavailableException(node, QUORUM, 2, 1));
    }

    @Test
    @DisplayName("a move whose initial read failed has not landed")
    void aMoveWhoseReadFailedProposedNothing() {
        assertNotMoved(new ReadTimeoutException(node, QUORUM, 1, 2, false));
        assertNotMoved(new ReadFailureException(node, QUORUM, 1, 2, 1, false, Map.of()));
    }

    @Test
    @DisplayName("a move has not landed if it was sent to no node, or was certainly not sent to each node tried")
    void aMoveThatWasNotSentHasNotLanded() {
        assertNotMoved(new NoNodeAvailableException());
        assertNotMoved(new NodeUnavailableException(node));
        assertNotMoved(new BusyConnectionException(1024));
        assertNotMoved(new CassandraFaults.Unsent("waited for others"));
        assertNotMoved(allNodesFailed(new NodeUnavailableException(node), new BusyConnectionException(1024)));
        assertMayHaveMoved(allNodesFailed(new NodeUnavailableException(node), new ClosedConnectionException("lost")));
        assertMayHaveMoved(allNodesFailed(new DriverTimeoutException("late"), new NodeUnavailableException(node)));
    }

    @Test
    @DisplayName("a change of the schema is only called worth another try if it was certainly not sent")
    void aChangeOfTheSchemaIsRepeatedOnlyIfItWasNotSent() {
        assertThat(faults.changingSchema(allNodesFailed(new NodeUnavailableException(node))))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(faults.changingSchema(allNodesFailed(new ClosedConnectionException("lost"))))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("open the store again");
        assertThat(faults.changingSchema(new UnauthorizedException(node, "User me has no CREATE permission on ks")))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContaining("CREATE for create=true");
    }

    @Test
    @DisplayName("a permanent problem is not reported as one that a retry solves, for reads, writes and moves alike")
    void aPermanentProblemIsNotReportedAsTemporary() {
        for (Throwable problem : List.of(
                new UnauthorizedException(node, "User me has no MODIFY permission on ks"),
                new InvalidQueryException(node, "unconfigured table revtree_refs"),
                new AuthenticationException(node.getEndPoint(), "Provided username me and/or password are incorrect"),
                allNodesFailed(new AuthenticationException(node.getEndPoint(), "bad credentials")))) {
            for (StoreException fault : List.of(
                    faults.moving("heads/main", problem),
                    faults.writing(problem),
                    faults.reading(problem),
                    faults.opening(problem))) {
                assertThat(fault).isExactlyInstanceOf(StoreException.class).hasCause(problem);
            }
        }
    }

    @Test
    @DisplayName("a retry can help if a server closed the connection during the TLS handshake")
    void aBrokenHandshakeIsTemporary() {
        Throwable closed = new SSLHandshakeException("Connection closed while SSL/TLS handshake was in progress");
        assertThat(faults.opening(allNodesFailed(new ConnectionInitException("failed to send request", closed))))
                .isInstanceOf(StoreUnavailableException.class);
    }

    @Test
    @DisplayName("a retry can help if the other side closed an established TLS connection before the request")
    void aClosedConnectionIsTemporary() {
        Throwable closed = new SSLException("SSLEngine closed already");
        assertThat(faults.reading(allNodesFailed(closed))).isInstanceOf(StoreUnavailableException.class);
    }

    @Test
    @DisplayName("a retry can help if the servers could not read their own tables of roles")
    void unreadableRolesAreTemporary() {
        String reason = ": Cannot achieve consistency level LOCAL_ONE";
        for (Throwable problem : List.of(
                new UnauthorizedException(node, "Unable to perform authorization of permissions" + reason),
                allNodesFailed(new AuthenticationException(
                        node.getEndPoint(), "server replied with 'Unable to perform authentication" + reason + "'")))) {
            for (StoreException fault :
                    List.of(faults.writing(problem), faults.reading(problem), faults.opening(problem))) {
                assertThat(fault)
                        .isInstanceOfAny(StoreUnavailableException.class, UnknownOutcomeException.class)
                        .hasMessageContaining("LOCAL_ONE")
                        .hasMessageContaining("system_auth");
            }
        }
    }

    @Test
    @DisplayName("a retry can help if a connection was closed in the TLS handshake, and not after any other TLS error")
    void aHandshakeThatWasCutIsTemporary() {
        ClosedChannelException closed = new ClosedChannelException();
        closed.addSuppressed(new SSLHandshakeException("Connection closed while SSL/TLS handshake was in progress"));
        assertThat(faults.opening(allNodesFailed(new ConnectionInitException("failed to send request", closed))))
                .isInstanceOf(StoreUnavailableException.class)
                .hasMessageContaining("whether they use TLS");
        assertThat(faults.opening(allNodesFailed(new ConnectionInitException(
                        "failed to send request", new SSLHandshakeException("Received fatal alert: bad_certificate")))))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContaining("bad_certificate");
    }

    @Test
    @DisplayName("a move that was sent again may have landed the first time, whatever the last answer is")
    void aMoveThatWasSentAgainMayHaveLanded() {
        Throwable commitPhase = new UnavailableException(node, QUORUM, 2, 1);
        assertThatThrownBy(() -> faults.checkSentOnce("heads/main", after(commitPhase)))
                .isInstanceOf(UnknownOutcomeException.class);
        faults.checkSentOnce("heads/main", after(new NodeUnavailableException(node)));
        faults.checkSentOnce("heads/main", after(new UnavailableException(node, SERIAL, 2, 1)));

        ReadTimeoutException last = new ReadTimeoutException(node, QUORUM, 1, 2, false);
        last.setExecutionInfo(after(commitPhase));
        assertMayHaveMoved(last);
        last.setExecutionInfo(after(new NodeUnavailableException(node)));
        assertNotMoved(last);
    }

    /** Returns what the driver knows of a request whose earlier attempt failed. */
    private static ExecutionInfo after(Throwable earlier) {
        return (ExecutionInfo) Proxy.newProxyInstance(
                CassandraFaultsTest.class.getClassLoader(),
                new Class<?>[] {ExecutionInfo.class},
                (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("getErrors");
                    return List.of(Map.entry(node("10.0.0.1"), earlier));
                });
    }

    @Test
    @DisplayName("a write of a blob may have landed if it reached a replica, but not if too few replicas were up")
    void aWriteOfABlobMayHaveLanded() {
        assertThat(faults.writing(new UnavailableException(node, QUORUM, 2, 1)))
                .isInstanceOf(StoreUnavailableException.class);
        assertThat(faults.writing(new NoNodeAvailableException())).isInstanceOf(StoreUnavailableException.class);
        assertThat(faults.writing(new WriteTimeoutException(node, QUORUM, 1, 2, DefaultWriteType.SIMPLE)))
                .isInstanceOf(UnknownOutcomeException.class);
        assertThat(faults.writing(new DriverTimeoutException("late"))).isInstanceOf(UnknownOutcomeException.class);
        assertThat(faults.writing(
                        allNodesFailed(new UnavailableException(node, QUORUM, 2, 1), new ServerError(node, "?"))))
                .isInstanceOf(UnknownOutcomeException.class);
    }

    @Test
    @DisplayName("a failed read can be retried")
    void aFailedReadCanBeRetried() {
        for (Throwable problem : List.of(
                new ReadTimeoutException(node, SERIAL, 1, 2, false),
                new WriteTimeoutException(node, SERIAL, 1, 2, DefaultWriteType.CAS),
                new UnavailableException(node, SERIAL, 2, 1),
                new DriverTimeoutException("late"),
                new NoNodeAvailableException())) {
            assertThat(faults.reading(problem)).isInstanceOf(StoreUnavailableException.class);
        }
    }

    @Test
    @DisplayName("each message names the store, the server, the problem and the remedy, and no secret")
    void messagesNameTheStoreAndTheRemedy() {
        assertThat(faults.reading(new UnavailableException(node, SERIAL, 2, 1)))
                .hasMessageContaining("/ks?tree=t")
                .hasMessageContaining("1 replicas are up and SERIAL needs 2")
                .hasMessageContaining("10.0.0.1")
                .hasMessageContaining("start those that are down")
                .hasMessageContaining("wait until nodes have joined or left");
        assertThat(faults.moving("heads/main", new WriteTimeoutException(node, SERIAL, 1, 2, DefaultWriteType.CAS)))
                .hasMessageContaining("heads/main")
                .hasMessageContaining("may have been moved or not")
                .hasMessageContaining("1 of 2 replicas")
                .hasMessageContaining("SERIAL (CAS)");
        assertThat(faults.opening(allNodesFailed(new AuthenticationException(node.getEndPoint(), "bad credentials"))))
                .hasMessageContaining("refuse this user or password")
                .hasMessageContaining("10.0.0.1:9042, 10.0.0.2:9043")
                .hasMessageNotContaining("pass-word");
        assertThat(faults.opening(allNodesFailed(new ConnectionInitException(
                        "failed to send request", new SSLHandshakeException("PKIX path building failed")))))
                .isExactlyInstanceOf(StoreException.class)
                .hasMessageContaining("PKIX path building failed")
                .hasMessageContaining("ca holds");
        assertThat(faults.writing(new InvalidQueryException(node, "Mutation of 900 bytes is too large for 500")))
                .hasMessageContaining("max_mutation_size");
        assertThat(faults.writing(new InvalidQueryException(
                        node,
                        "Guardrail user_timestamps violated: User provided timestamps (USING TIMESTAMP) is not"
                                + " allowed")))
                .hasMessageContaining("user_timestamps_enabled");
        assertThat(faults.moving(
                        "heads/main", new InvalidQueryException(node, "LWT is not yet supported with tablets")))
                .hasMessageContaining("'enabled': false");
    }

    private void assertMayHaveMoved(Throwable e) {
        assertThat(faults.moving("heads/main", e)).as(e.toString()).isInstanceOf(UnknownOutcomeException.class);
    }

    private void assertNotMoved(Throwable e) {
        assertThat(faults.moving("heads/main", e)).as(e.toString()).isInstanceOf(StoreUnavailableException.class);
    }

    private static AllNodesFailedException allNodesFailed(Throwable first, Throwable... more) {
        List<Map.Entry<Node, Throwable>> errors = new java.util.ArrayList<>();
        errors.add(Map.entry(node("10.0.0.1"), first));
        for (Throwable other : more) {
            errors.add(Map.entry(node("10.0.0.2"), other));
        }
        return AllNodesFailedException.fromErrors(errors);
    }

    /** Returns a node that has only what messages use. */
    @SuppressWarnings("ReferenceEquality") // implements equals of the proxy
    private static Node node(String host) {
        DefaultEndPoint endPoint = new DefaultEndPoint(new InetSocketAddress(host, 9042));
        return (Node) Proxy.newProxyInstance(
                CassandraFaultsTest.class.getClassLoader(),
                new Class<?>[] {Node.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getEndPoint" -> endPoint;
                    case "toString" -> host;
                    case "hashCode" -> host.hashCode();
                    case "equals" -> proxy == arguments[0];
                    default -> throw new AssertionError("not asked for: " + method);
                });
    }
}
