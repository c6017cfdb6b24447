package io.revtree.server.grpc;

import io.grpc.ServerServiceDefinition;
import io.revtree.server.http.SiteGuard;
import io.revtree.server.login.Admission;
import io.revtree.server.login.Admissions;
import io.revtree.server.login.AuditLog;
import io.revtree.server.transport.BodyLimit;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.RequestBody;
import io.revtree.server.transport.RequestLimit;
import io.revtree.server.watch.Watches;
import io.revtree.service.access.Permit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/**
 * Entry of all gRPC calls. The servlet of grpc-java reads whatever a client sends, so a call reaches it only when its
 * caller is known, its message has arrived, and it has a place and memory. A refused call reaches it without a message,
 * and gets its status there. A {@link UnaryMethod} needs it for nothing else. Thread-safe.
 */
public final class GrpcHandler extends Handler.Wrapper {

    private static final int PROBE_BYTES_MAX = 1 << 10;

    /** Room for the longest paths and commit message. */
    private static final int PARAMETER_BYTES_MAX = 256 << 10;

    /** Room for the choices of a merge with many conflicts. */
    private static final int MERGE_BYTES_MAX = 1 << 20;

    private static final Set<String> MERGES =
            Set.of(TreeMethods.fullName("Merge"), TreeMethods.fullName("Revert"), TreeMethods.fullName("CherryPick"));

    /** Health checks need no login, so they have budgets of their own, and their watches cannot crowd out the probes. */
    private static final long HEALTH_HEAP_BYTES = 16 << 20;

    private final MemoryBudget probes = new MemoryBudget(HEALTH_HEAP_BYTES, 10_000, this::getServer);
    private final MemoryBudget healthWatches = new MemoryBudget(HEALTH_HEAP_BYTES, 10_000, this::getServer);
    private final SiteGuard site;
    private final Admissions admissions;
    private final Limits limits;
    private final AuditLog audit;
    private final Health health;
    private final GrpcServlet servlet;
    private final Map<String, UnaryMethod<?>> unary = TreeMethods.unary();

    /**
     * Creates the entry.
     *
     * @param isReady returns whether the store can be read
     */
    public GrpcHandler(
            Server server,
            SiteGuard site,
            Admissions admissions,
            Limits limits,
            AuditLog audit,
            Watches watches,
            BooleanSupplier isReady) {
        this.site = site;
        this.admissions = admissions;
        this.limits = limits;
        this.audit = audit;
        this.health = new Health(isReady);
        List<ServerServiceDefinition> services = new ArrayList<>(new Reflection().services());
        services.add(health.service());
        services.add(TreeMethods.streaming(new GrpcWatches(watches, server.getThreadPool())));
        this.servlet = new GrpcServlet(services, server.getThreadPool());
        setHandler(servlet.handler());
    }

    /** Lets the watches of the health service follow the readiness from now on, with this time between heart-beats. */
    public void startHealthWatches(long beatMillis) {
        health.start(beatMillis);
    }

    /** Ends the watches of the health service, for which a stopping server would wait. */
    public void endHealthWatches() {
        health.close();
    }

    /** Returns whether a request is a gRPC call with protobuf messages. */
    public static boolean isGrpc(Request request) {
        String type = request.getHeaders().get("Content-Type");
        String bare = type == null ? "" : type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        return request.getMethod().equals("POST")
                && (bare.equals("application/grpc") || bare.equals("application/grpc+proto"));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (!isGrpc(request)) {
            return false;
        }
        String path = String.valueOf(request.getHttpURI().getPath());
        String method = path.startsWith("/") ? path.substring(1) : path;
        MemoryBudget.Share memory = budget(method).open(request, callback);
        if (memory == null) {
            return true;
        }
        Exchange exchange = new Exchange(method, request, response, callback, memory, limits, audit);
        orRefuse(exchange, () -> admit(exchange));
        return true;
    }

    private MemoryBudget budget(String method) {
        if (!Health.has(method)) {
            return limits.memory();
        }
        return Health.isWatch(method) ? healthWatches : probes;
    }

    private void admit(Exchange exchange) {
        Request request = exchange.request();
        exchange.memory().holdHead(request);
        site.check(request);
        if (Health.has(exchange.method())) {
            receive(exchange, PROBE_BYTES_MAX, message -> pass(exchange, message));
            return;
        }
        Admission admission = admissions.of(request);
        admission.permit().requireAnyRight();
        exchange.logIn(admission);
        if (Reflection.has(exchange.method())) {
            inPlace(limits.reads(), exchange, () -> servlet.pass(exchange, AdmittedRequest.streaming(exchange)));
        } else {
            receive(
                    exchange,
                    bytesMax(exchange.method(), admission.permit()),
                    message -> inPlace(
                            TreeMethods.isRead(exchange.method()) ? limits.reads() : limits.writes(),
                            exchange,
                            () -> pass(exchange, message)));
        }
    }

    /** Returns the greatest size of a message. A caller who may not write gets room for a large one only to plan. */
    private int bytesMax(String method, Permit permit) {
        boolean mayWrite = permit.proposesAnywhere();
        boolean isSchema = permit.mayExtend() && method.equals(TreeMethods.CHANGE_SCHEMA);
        if (isSchema || (mayWrite ? TreeMethods.WITH_NODES.contains(method) : method.equals(TreeMethods.PLAN))) {
            return limits.body().bytesMax();
        }
        return mayWrite && MERGES.contains(method) ? MERGE_BYTES_MAX : PARAMETER_BYTES_MAX;
    }

    private void receive(Exchange exchange, int bytesMax, Consumer<ReceivedMessage> next) {
        BodyLimit limit = limits.body().atMost(bytesMax).of(ReceivedMessage.form(exchange.method()));
        RequestBody.receive(
                exchange.request(),
                limit,
                exchange.memory(),
                body -> orRefuse(
                        exchange, () -> next.accept(new ReceivedMessage(exchange.request(), body.bytes(), limit))));
    }

    private void inPlace(RequestLimit slots, Exchange exchange, Runnable next) {
        Runnable granted = () -> {
            exchange.holdPlace(slots);
            orRefuse(exchange, next);
        };
        slots.acquire(1, granted, refusal -> refuse(exchange, refusal));
    }

    private void pass(Exchange exchange, ReceivedMessage message) {
        message.reserve(
                exchange.memory(), new CallCost(exchange, limits.memory().workBytesMax()));
        UnaryMethod<?> method = unary.get(exchange.method());
        if (method != null) {
            method.answer(exchange, message);
        } else {
            servlet.pass(exchange, AdmittedRequest.received(exchange, message.body()));
        }
    }

    private void orRefuse(Exchange exchange, Runnable step) {
        try {
            step.run();
        } catch (Throwable e) { // whatever it is, the client gets an answer, and the next call its turn
            refuse(exchange, e);
        }
    }

    private void refuse(Exchange exchange, Throwable fault) {
        exchange.refuse(fault);
        servlet.pass(exchange, AdmittedRequest.received(exchange, new byte[0]));
    }
}
