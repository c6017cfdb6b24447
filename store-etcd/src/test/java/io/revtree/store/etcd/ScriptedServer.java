package io.revtree.store.etcd;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fake etcd server that stores nothing. It records the transactions that arrive and gives scripted answers, such as
 * errors that a real server does not give on demand.
 */
final class ScriptedServer implements AutoCloseable {

    private static final Context.Key<String> RECEIVED_TOKEN = Context.key("token");
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final List<TxnRequest> transactions = new CopyOnWriteArrayList<>();
    private final List<String> tokens = new CopyOnWriteArrayList<>();
    private final AtomicInteger logins = new AtomicInteger();
    private final Server server;
    private final int port;
    private final String address;
    private volatile Consumer<StreamObserver<TxnResponse>> script = ScriptedServer::succeed;
    private volatile Consumer<StreamObserver<RangeResponse>> readScript = ScriptedServer::findNothing;
    private final List<RangeRequest> reads = new CopyOnWriteArrayList<>();
    private volatile String password = "";
    private volatile @Nullable String version;
    private volatile Runnable afterRefusedLogin = () -> {};

    ScriptedServer() {
        this(0, null);
    }

    /** @param wantedPort the port; 0 for any */
    ScriptedServer(int wantedPort, @Nullable SslContext tls) {
        try {
            NettyServerBuilder builder = NettyServerBuilder.forAddress(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), wantedPort))
                    .maxInboundMessageSize(2 << 20)
                    .addService(new Kv())
                    .addService(new Auth())
                    .addService(new Maintenance())
                    .intercept(new TokenInterceptor());
            server = (tls == null ? builder : builder.sslContext(tls)).build().start();
            port = server.getPort();
            address = "127.0.0.1:" + port;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int port() {
        return port;
    }

    /** Stops the server, and returns when its port is free. */
    void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    String address() {
        return address;
    }

    /** Sets the version in the server's status. With null, as at first, the server denies that request. */
    void reportVersion(@Nullable String reported) {
        version = reported;
    }

    /** Answers all later transactions in this way. */
    void answerWith(Consumer<StreamObserver<TxnResponse>> next) {
        script = next;
    }

    void answerWith(Status status) {
        script = observer -> observer.onError(status.asRuntimeException());
    }

    /** Answers all later reads in this way. */
    void answerReadsWith(Consumer<StreamObserver<RangeResponse>> next) {
        readScript = next;
    }

    void answerReadsWith(Status status) {
        readScript = observer -> observer.onError(status.asRuntimeException());
    }

    static void findNothing(StreamObserver<RangeResponse> observer) {
        observer.onNext(RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(7))
                .build());
        observer.onCompleted();
    }

    /** Returns the reads that have arrived. */
    List<RangeRequest> reads() {
        return reads;
    }

    /** Requires this password from now on. Each login returns a new token, and only the last one is valid. */
    void requirePassword(String required) {
        password = required;
    }

    /** Does this after each refused login. */
    void afterRefusedLogins(Runnable action) {
        afterRefusedLogin = action;
    }

    static void succeed(StreamObserver<TxnResponse> observer) {
        observer.onNext(TxnResponse.newBuilder().setSucceeded(true).build());
        observer.onCompleted();
    }

    /** Returns the transactions that have arrived. */
    List<TxnRequest> transactions() {
        return transactions;
    }

    int logins() {
        return logins.get();
    }

    /** Forgets all tokens, as a real server does when it restarts. */
    void forgetTokens() {
        tokens.clear();
    }

    /** Stops the server and drops all connections. */
    void dropConnections() {
        server.shutdownNow();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private boolean admits(StreamObserver<?> observer) {
        if (password.isEmpty() || tokens.contains(String.valueOf(RECEIVED_TOKEN.get()))) {
            return true;
        }
        observer.onError(Status.UNAUTHENTICATED
                .withDescription("etcdserver: invalid auth token")
                .asRuntimeException());
        return false;
    }

    private final class Kv extends KVGrpc.KVImplBase {

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            reads.add(request);
            if (admits(observer)) {
                readScript.accept(observer);
            }
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
            transactions.add(request);
            if (admits(observer)) {
                script.accept(observer);
            }
        }
    }

    private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {

        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
            String reported = version;
            if (reported == null) {
                observer.onError(Status.PERMISSION_DENIED.asRuntimeException());
            } else {
                observer.onNext(StatusResponse.newBuilder().setVersion(reported).build());
                observer.onCompleted();
            }
        }
    }

    private final class Auth extends AuthGrpc.AuthImplBase {

        @Override
        public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
            if (!request.getPassword().equals(password)) {
                observer.onError(Status.INVALID_ARGUMENT
                        .withDescription("etcdserver: authentication failed, invalid user ID or password")
                        .asRuntimeException());
                afterRefusedLogin.run();
                return;
            }
            String token = "token." + logins.incrementAndGet();
            tokens.add(token);
            observer.onNext(AuthenticateResponse.newBuilder().setToken(token).build());
            observer.onCompleted();
        }
    }

    private static final class TokenInterceptor implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return Contexts.interceptCall(
                    Context.current().withValue(RECEIVED_TOKEN, headers.get(TOKEN)), call, headers, next);
        }
    }
}
