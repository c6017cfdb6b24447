package io.revtree.server;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.server.grpc.GrpcOutcome;
import io.revtree.server.login.AuditLog;
import io.revtree.server.resource.Routes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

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

    /** Other methods that clients invent count as one, because each value of a tag takes memory. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final PrometheusMeterRegistry registry;

    // The registry would build and sort the tags of a timer again for each request.
    private final Map<List<String>, Timer> requests = new ConcurrentHashMap<>();
    private final Map<List<String>, Timer> calls = new ConcurrentHashMap<>();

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

    /** Shows the numbers of audited events from now on, and returns the action that counts one by its name. */
    Consumer<String> auditCounter() {
        AuditLog.EVENTS.forEach(this::auditCounter); // a rate needs the zero before the first event
        return event -> auditCounter(event).increment();
    }

    private Counter auditCounter(String event) {
        return Counter.builder("revtree.server.audit.events")
                .description("Lines of the audit log")
                .tag("event", event)
                .register(registry);
    }

    /** Shows from now on whether an access file is broken. */
    void watch(AccessFile file) {
        Gauge.builder("revtree.server.access.broken", () -> file.problems().isEmpty() ? 0 : 1)
                .description("1 while the access file is broken, and an earlier version is in force")
                .register(registry);
    }

    /** Shows from now on whether the notifications of a receiver fail. */
    void watchReceiver(String name, BooleanSupplier isFailing) {
        Gauge.builder("revtree.server.notify.failing", () -> isFailing.getAsBoolean() ? 1 : 0)
                .description("1 while notifications wait because their delivery has failed")
                .tag("receiver", name)
                .register(registry);
    }

    /** Records a request that has ended. */
    void answered(String method, String route, int status, long nanos) {
        List<String> tags = List.of(METHODS.contains(method) ? method : Routes.OTHER, route, String.valueOf(status));
        requests.computeIfAbsent(tags, this::requestTimer).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer requestTimer(List<String> tags) {
        return Timer.builder("revtree.server.requests")
                .description("Duration of requests; for a watch, the time to open it")
                .tags("method", tags.get(0), "route", tags.get(1), "status", tags.get(2))
                .register(registry);
    }

    /** Records a gRPC call that has ended. As a request, it has the status 200 however it has ended. */
    void called(GrpcOutcome outcome, long nanos) {
        List<String> tags = List.of(outcome.method(), outcome.status());
        calls.computeIfAbsent(tags, this::callTimer).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer callTimer(List<String> tags) {
        return Timer.builder("revtree.server.grpc.calls")
                .description("Duration of gRPC calls")
                .tags("method", tags.get(0), "status", tags.get(1))
                .register(registry);
    }

    String scrape() {
        return registry.scrape();
    }
}
