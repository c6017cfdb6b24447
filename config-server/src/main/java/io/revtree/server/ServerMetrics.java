package io.revtree.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Metrics of a server: it measures the requests, and answers {@code GET /metrics} with everything in a registry, in the
 * format of Prometheus. Programs that use it depend on {@code micrometer-registry-prometheus} themselves. Thread-safe.
 *
 * <pre>{@code
 * PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
 * ConfigRoot root = ConfigRoot.builder(store).observer(new RevtreeMetrics(registry)).load();
 * RevtreeServer.builder(root).metrics(new ServerMetrics(registry)).start();
 * }</pre>
 */
public final class ServerMetrics {

    static final String PATH = "/metrics";

    private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** Other methods that clients invent count as one, because each value of a tag takes memory. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final PrometheusMeterRegistry registry;

    /**
     * Creates metrics for one server.
     *
     * @param registry records the metrics, and has those of the tree and the program too if they are recorded there
     */
    public ServerMetrics(PrometheusMeterRegistry registry) {
        this.registry = registry;
    }

    /** Shows the number of open watches from now on. */
    void countWatches(IntSupplier open) {
        Gauge.builder("revtree.server.watches", open::getAsInt)
                .description("Open watches")
                .register(registry);
    }

    /**
     * Records a request.
     *
     * @param nanos how long it took; for a watch, until it was open
     */
    void answered(Request request, Response response, Routes routes, long nanos) {
        String path = String.valueOf(request.getHttpURI().getPath());
        Timer.builder("revtree.server.requests")
                .description("Time that requests took")
                .tag("method", METHODS.contains(request.getMethod()) ? request.getMethod() : Routes.OTHER)
                .tag("route", route(request, path, routes))
                .tag("status", String.valueOf(response.getStatus()))
                .register(registry)
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    private static String route(Request request, String path, Routes routes) {
        if (GrpcReply.isFor(request)) {
            return "grpc";
        }
        return PageResource.has(path) ? "page" : routes.of(path);
    }

    Reply reply(Call call) {
        call.parameters().refuseOthers();
        return Reply.text(TYPE, registry.scrape());
    }
}
