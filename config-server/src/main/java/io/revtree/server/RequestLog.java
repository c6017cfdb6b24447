package io.revtree.server;

import io.revtree.server.grpc.GrpcHandler;
import io.revtree.server.grpc.GrpcOutcome;
import io.revtree.server.login.Logins;
import io.revtree.server.resource.AgentResource;
import io.revtree.server.resource.StoreResource;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handler that records each request when it has ended: as a line in the log, and in the metrics. Thread-safe. */
final class RequestLog extends Handler.Wrapper {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.server.requests");

    /** The reads of refs, which an idle client of the store repeats so often that they would hide all other requests. */
    private static final Set<String> POLLS = Set.of(StoreResource.PREFIX + "/ref", StoreResource.PREFIX + "/refs");

    private final LogQueue lines = new LogQueue(LOG);
    private final UnaryOperator<String> routes;
    private final @Nullable ServerMetrics metrics;

    /** @param routes returns the route of a path of HTTP */
    RequestLog(UnaryOperator<String> routes, @Nullable ServerMetrics metrics, Handler next) {
        super(next);
        this.routes = routes;
        this.metrics = metrics;
        addBean(lines);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        long began = System.nanoTime();
        Request.addCompletionListener(request, fault -> record(request, response, System.nanoTime() - began));
        return super.handle(request, response, callback);
    }

    private void record(Request request, Response response, long nanos) {
        String path = String.valueOf(request.getHttpURI().getPath());
        GrpcOutcome grpc = GrpcHandler.isGrpc(request) ? GrpcOutcome.of(request) : null;
        Object status = grpc == null || grpc.isOk() ? response.getStatus() : grpc.status();
        String line = request.getMethod() + " " + path + " " + status + " " + Logins.name(request) + " "
                + nanos / 1_000_000 + " ms";
        boolean isIdleAgent = response.getStatus() == 204 && routes.apply(path).equals(AgentResource.CALL);
        if (isIdleAgent || (response.getStatus() == 200 && POLLS.contains(path))) {
            LOG.debug(line);
        } else if (LOG.isInfoEnabled()) {
            lines.add(line);
        }
        if (metrics == null) {
            return;
        }
        metrics.answered(request.getMethod(), grpc == null ? routes.apply(path) : "grpc", response.getStatus(), nanos);
        if (grpc != null) {
            metrics.called(grpc, nanos);
        }
    }
}
