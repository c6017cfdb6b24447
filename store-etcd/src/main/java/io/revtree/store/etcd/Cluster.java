package io.revtree.store.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.ReadRetries;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Client of one etcd cluster at one or several addresses.
 *
 * <p>All requests go to one address as long as it answers; when it does not, later requests go to the next one. The
 * first address is chosen at random, so that many clients spread over the members. Thread-safe.
 *
 * <p>Round robin would keep sending calls to a member that hangs. The cluster is not asked for its members, because clients often
 * cannot reach the addresses that these advertise.
 */
final class Cluster implements AutoCloseable {

    /** Most requests that one call sends in parallel. */
    private static final int PARALLEL_MAX = 8;

    private final List<Endpoint> endpoints;
    private final @Nullable Supplier<EtcdLogin> login;
    private final Duration connectTimeout;
    private final Duration requestTimeout;
    private final EtcdFaults faults;
    private final AtomicInteger current;
    private final Object loginLock = new Object();
    private volatile EtcdLogin.@Nullable Token token; // changed under loginLock
    private volatile boolean reached;
    private volatile boolean loggedIn; // at least once
    private volatile boolean closed;

    /** @param login returns the present user and password; null if there is no user */
    Cluster(
            List<Endpoint> endpoints,
            @Nullable Supplier<EtcdLogin> login,
            Duration connectTimeout,
            Duration requestTimeout,
            EtcdFaults faults) {
        this.endpoints = endpoints;
        this.login = login;
        this.connectTimeout = connectTimeout;
        this.requestTimeout = requestTimeout;
        this.faults = faults;
        this.current = new AtomicInteger(ThreadLocalRandom.current().nextInt(endpoints.size()));
    }

    /** Sends a request and waits for the answer, at most for the request timeout. */
    <Q, A> A ask(MethodDescriptor<Q, A> method, Q request, Request.Kind kind) {
        return start(method, request, kind).await();
    }

    /**
     * Sends all requests, several in parallel, and passes on the answers in the order of the requests.
     *
     * <p>After a failure no more requests are sent, and those under way are awaited. If several fail, an
     * {@link UnknownOutcomeException} takes precedence.
     */
    <Q, A> void askAll(MethodDescriptor<Q, A> method, List<Q> requests, Request.Kind kind, Consumer<A> answers) {
        Iterator<Q> next = requests.iterator();
        Deque<Request<Q, A>> underWay = new ArrayDeque<>();
        StoreException fault = null;
        while (fault == null ? next.hasNext() || !underWay.isEmpty() : !underWay.isEmpty()) {
            try {
                while (fault == null && next.hasNext() && underWay.size() < PARALLEL_MAX) {
                    underWay.add(start(method, next.next(), kind));
                }
                A answer = underWay.remove().await();
                if (fault == null) {
                    answers.accept(answer);
                }
            } catch (StoreException e) {
                fault = fault == null || e instanceof UnknownOutcomeException ? e : fault;
            }
        }
        if (fault != null) {
            throw fault;
        }
    }

    private <Q, A> Request<Q, A> start(MethodDescriptor<Q, A> method, Q request, Request.Kind kind) {
        checkOpen();
        return new Request<>(this, method, request, kind);
    }

    /** Repeats a read until it succeeds or the time is over. Until a server was reached once, a refused connection counts. */
    <A> A repeat(Duration timeout, ReadRetries.Attempt<A> attempt) {
        return reached ? ReadRetries.read(timeout, attempt) : ReadRetries.open(timeout, attempt);
    }

    /** Opens a watch on the current server. */
    WatchStream watch(WatchCreateRequest request, EtcdLogin.Token with) {
        checkOpen();
        return WatchStream.open(endpoint(), with.headers(), request, requestTimeout);
    }

    void checkOpen() {
        if (closed) {
            throw faults.closed();
        }
    }

    boolean isClosed() {
        return closed;
    }

    Duration connectTimeout() {
        return connectTimeout;
    }

    Duration requestTimeout() {
        return requestTimeout;
    }

    /**
     * Returns the exception for an attempt that failed. Once a server was reached, even a failed TLS handshake is
     * temporary: renewed certificates do not arrive at both sides at the same moment.
     */
    StoreException faultOf(Attempt.Outcome<?> outcome, Request.Kind kind) {
        boolean wasClosed = closed;
        StoreException fault = faults.of(outcome, kind, wasClosed);
        return reached && !wasClosed && !outcome.sent() && !(fault instanceof StoreUnavailableException)
                ? new StoreUnavailableException(fault.getMessage() + " (this store was accepted before)", fault)
                : fault;
    }

    /**
     * Returns how many connections to try for one request: one for each server, and one more, because the first attempt
     * may fail with an old error of a server that is up again.
     */
    int connectAttemptsMax() {
        return endpoints.size() + 1;
    }

    /** Returns the current server, which gets all requests. */
    Endpoint endpoint() {
        return endpoints.get(current.get());
    }

    /** Sends later requests elsewhere if an attempt shows that its server is unavailable. */
    void learnFrom(Attempt.Outcome<?> outcome) {
        if (outcome.sent()) {
            reached = true;
        }
        if (!outcome.sent() || EtcdFaults.isUnavailable(outcome.status())) {
            leave(outcome.endpoint(), outcome.connection());
        }
    }

    /**
     * Sends later requests to the next address, and over new connections. Does nothing if another request has done so
     * already.
     */
    void leave(Endpoint endpoint, int connection) {
        int failed = endpoints.indexOf(endpoint);
        current.compareAndSet(failed, (failed + 1) % endpoints.size());
        endpoint.leave(connection);
    }

    /** Returns whether there is a user to log in, and so to get another token for. */
    boolean hasLogin() {
        return login != null;
    }

    /** Returns the token that authenticates requests; null if a login is needed first. */
    EtcdLogin.@Nullable Token knownToken() {
        return token;
    }

    /** Returns the token that authenticates requests, and logs in if there is none. */
    EtcdLogin.Token token(Deadline deadline) {
        synchronized (loginLock) {
            EtcdLogin.Token known = token;
            if (known == null) {
                known = login == null ? EtcdLogin.Token.NONE : new EtcdLogin.Token(authenticate(login, deadline));
                token = known;
            }
            return known;
        }
    }

    /** Discards a token, so that the next request logs in again. Does nothing if another token has replaced it. */
    void discard(EtcdLogin.Token suspect) {
        synchronized (loginLock) {
            if (token == suspect) {
                token = null;
            }
        }
    }

    private String authenticate(Supplier<EtcdLogin> current, Deadline deadline) {
        Attempt.Outcome<AuthenticateResponse> outcome;
        int tries = connectAttemptsMax();
        do {
            checkOpen();
            EtcdLogin user = read(current);
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(user.user())
                    .setPassword(user.password())
                    .build();
            outcome = Attempt.start(
                            endpoint(), AuthGrpc.getAuthenticateMethod(), request, EtcdLogin.Token.NONE, deadline)
                    .await(connectTimeout, requestTimeout);
            learnFrom(outcome);
        } while (!outcome.sent() && --tries > 0 && !deadline.isExpired());
        if (outcome.answer() != null) {
            loggedIn = true;
            return outcome.answer().getToken();
        }
        // A user in the URL is ignored if authentication is disabled, as etcd's own clients do.
        if (outcome.status().getCode() == Status.Code.FAILED_PRECONDITION
                && EtcdFaults.isAuthenticationDisabled(outcome.status())) {
            return "";
        }
        StoreException fault = faultOf(outcome, Request.Kind.READ);
        throw loggedIn && EtcdFaults.isLoginRefused(outcome.status()) ? beingChanged(fault) : fault;
    }

    private EtcdLogin read(Supplier<EtcdLogin> current) {
        try {
            return current.get();
        } catch (InvalidStoreUrlException e) {
            throw loggedIn ? beingChanged(e) : e;
        }
    }

    /**
     * Returns the exception for a refused login that was accepted before. The fault lasts only until the server and the
     * URL's source have the same password.
     */
    private static StoreException beingChanged(StoreException fault) {
        return new StoreUnavailableException(
                fault.getMessage()
                        + "; it was accepted before, so if it was changed, the URL must name the new one, best"
                        + " as ${file:PATH}, which is read at each login",
                fault);
    }

    @Override
    public void close() {
        closed = true;
        endpoints.forEach(Endpoint::close);
    }

    @Override
    public String toString() {
        return faults.servers();
    }
}
