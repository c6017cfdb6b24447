package io.revtree.cli.admin.reconcile;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.revtree.ConfigObserver;
import io.revtree.ConfigRoot;
import io.revtree.Registration;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.metrics.DeadlineMetrics;
import io.revtree.metrics.ReconcilerMetrics;
import io.revtree.metrics.RevtreeMetrics;
import io.revtree.reconciler.Reconciler;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/** The HTTP server with the metrics and the health of {@code reconcile}. It asks for no token, so it tells no path or error. Thread-safe. */
final class Monitoring implements AutoCloseable {

    private static final Pattern ADDRESS = Pattern.compile("(?:\\[?(.+?)]?:)?(\\d{1,5})");
    private static final int THREADS_MAX = 16;

    private record Answer(int status, String text) {}

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Server server = new Server(new QueuedThreadPool(THREADS_MAX, 2));
    private final ServerConnector connector = new ServerConnector(server, 0, 1);

    private volatile @Nullable Reconciler reconciler;

    /** Begins to listen at {@code [HOST:]PORT}. */
    Monitoring(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) >= 1 << 16) {
            throw new UsageFault(
                    "--listen takes a port up to 65535, or a host and a port as in 0.0.0.0:7381, not " + address);
        }
        List.<MeterBinder>of(new JvmMemoryMetrics(), new ProcessorMetrics(), new UptimeMetrics())
                .forEach(metrics -> metrics.bindTo(registry));
        connector.setHost(Objects.requireNonNullElse(parts.group(1), "127.0.0.1"));
        connector.setPort(Integer.parseInt(parts.group(2)));
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                Answer answer = answer(request.getHttpURI().getPath());
                response.setStatus(answer.status);
                response.getHeaders().put("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
                Content.Sink.write(response, true, answer.text, callback);
                return true;
            }
        });
        try {
            server.start();
        } catch (Exception e) {
            close();
            throw new CommandFault(
                    "cannot listen at " + address + "; give --listen a free port and an address of this machine", e);
        }
    }

    int port() {
        return connector.getLocalPort();
    }

    /** Returns the observer with which the tree must be opened. */
    ConfigObserver newObserver() {
        return new RevtreeMetrics(registry);
    }

    /** Reports on a reconciler and its tree until the registration is closed. */
    Registration watch(ConfigRoot root, Reconciler running) {
        ReconcilerMetrics reconcilers = new ReconcilerMetrics(root, registry);
        DeadlineMetrics deadlines = new DeadlineMetrics(root, registry);
        reconciler = running;
        return () -> {
            reconciler = null;
            deadlines.close();
            reconcilers.close();
        };
    }

    private Answer answer(String path) {
        Reconciler running = reconciler;
        return switch (path) {
            case "/metrics" -> new Answer(200, registry.scrape());
            case "/healthz" -> new Answer(200, "ok\n");
            case "/readyz" ->
                running != null && running.problem() == null
                        ? new Answer(200, "ok\n")
                        : new Answer(503, "the reconciler is not working; its log says why\n");
            default -> new Answer(404, "there are /metrics, /healthz and /readyz\n");
        };
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
