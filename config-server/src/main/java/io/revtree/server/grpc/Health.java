package io.revtree.server.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The health service of grpc-java. The empty name is healthy while the process runs, and that of the tree while the server
 * is ready. Thread-safe.
 */
final class Health implements ServerInterceptor, AutoCloseable {

    private final HealthStatusManager statuses = new HealthStatusManager();
    private final BooleanSupplier isReady;
    private final Set<Watch<?, ?>> watches = ConcurrentHashMap.newKeySet();

    /** A thread of its own, since a slow store must not hold up the server's timers. */
    private final ScheduledExecutorService checks = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "revtree-health");
        thread.setDaemon(true);
        return thread;
    });

    Health(BooleanSupplier isReady) {
        this.isReady = isReady;
    }

    static boolean has(String method) {
        return method.startsWith(HealthGrpc.SERVICE_NAME + "/");
    }

    static boolean isWatch(String method) {
        return method.equals(HealthGrpc.getWatchMethod().getFullMethodName());
    }

    ServerServiceDefinition service() {
        return ServerInterceptors.intercept(statuses.getHealthService(), this);
    }

    /** Checks the readiness every second from now on, while a client watches, and sends heart-beats. */
    void start(long beatMillis) {
        Runnable check = () -> {
            if (!watches.isEmpty()) {
                check();
            }
        };
        var unused = checks.scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
        long pause = Math.max(1, beatMillis);
        unused = checks.scheduleWithFixedDelay(() -> watches.forEach(Watch::beat), pause, pause, TimeUnit.MILLISECONDS);
    }

    private void check() {
        statuses.setStatus(
                TreeMethods.SERVICE, isReady.getAsBoolean() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall<Q, A> answered = isWatch(Exchange.current().method()) ? watch(call) : call;
        return new SimpleForwardingServerCallListener<>(next.startCall(answered, headers)) {
            @Override
            public void onMessage(Q request) {
                // A probe of the process must not wait for the store.
                if (((HealthCheckRequest) request).getService().equals(TreeMethods.SERVICE)) {
                    check();
                }
                super.onMessage(request);
            }
        };
    }

    private <Q, A> Watch<Q, A> watch(ServerCall<Q, A> call) {
        Watch<Q, A> watch = new Watch<>(call);
        watches.add(watch);
        var _ = Exchange.current().ended().whenComplete((nothing, fault) -> watches.remove(watch));
        if (checks.isShutdown()) { // meanwhile, and perhaps without seeing this call
            watch.end();
        }
        return watch;
    }

    /** A call of Watch. It repeats its status, since only a write shows that a client is gone. */
    private static final class Watch<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private @Nullable A last;

        Watch(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public synchronized void sendMessage(A status) {
            last = status;
            super.sendMessage(status);
        }

        synchronized void beat() {
            if (last != null) {
                super.sendMessage(last);
            }
        }

        void end() {
            close(Status.UNAVAILABLE.withDescription("the server stops"), new Metadata());
        }
    }

    /** Tells the watchers that the server stops, and ends their calls. */
    @Override
    public synchronized void close() {
        if (!checks.isShutdown()) {
            statuses.enterTerminalState();
            checks.shutdown();
            watches.forEach(Watch::end);
        }
    }
}
