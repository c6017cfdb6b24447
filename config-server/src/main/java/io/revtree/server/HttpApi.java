package io.revtree.server;

import io.revtree.FaultKind;
import io.revtree.server.http.Problem;
import io.revtree.server.http.ValueForm;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Entry of all HTTP requests: finds out who sends one, passes it to the resource that its path names, and sends the
 * answer. Thread-safe.
 */
final class HttpApi extends Handler.Abstract {

    private static final Logger LOG = LoggerFactory.getLogger(HttpApi.class);
    private static final Logger REQUESTS = LoggerFactory.getLogger("io.revtree.server.requests");

    private static final Set<String> READS = Set.of("GET", "HEAD");

    /** Attribute of a request with the name of its caller. */
    private static final String CALLER = "io.revtree.caller";

    // Together fewer than the server has threads.
    private static final int READS_MAX = 100;
    private static final int WRITES_MAX = 50;
    private static final int STORE_CALLS_MAX = 70;
    private static final long WAIT_MILLIS_MAX = 10_000;

    /** Health checks need no login, so they have a budget of their own and cannot use up that of the others. */
    private static final long PROBE_HEAP_BYTES = 16 << 20;

    /** Header of requests by the server's own page, which other sites cannot send. */
    private static final String PAGE_HEADER = "Revtree-Page";

    private final ServedTree tree;
    private final SiteGuard site;
    private final LoginResource login;
    private final List<Login> logins;
    private final BodyLimit bodyLimit;
    private final MemoryBudget budget;
    private final MemoryBudget probeBudget = new MemoryBudget(PROBE_HEAP_BYTES, WAIT_MILLIS_MAX, this::getServer);
    private final BodyCosts costs;
    private final Routes routes;
    private final Readiness readiness;
    private final GrpcApi grpc;
    private final RequestLimit reads = limit(READS_MAX);
    private final RequestLimit writes = limit(WRITES_MAX);
    private final RequestLimit storeCalls = limit(STORE_CALLS_MAX);
    private final Semaphore longReplies = ReplyStream.longReplies();
    private final Semaphore discarding = UnreadBody.permits();
    private final @Nullable ServerMetrics metrics;

    HttpApi(
            ServedTree tree,
            SiteGuard site,
            Sessions sessions,
            List<Login> logins,
            BodyLimit bodyLimit,
            MemoryBudget budget,
            WatchResource watches,
            StoreResource store,
            @Nullable ServerMetrics metrics) {
        this.tree = tree;
        this.site = site;
        this.login = new LoginResource(sessions);
        this.logins = List.copyOf(logins);
        this.bodyLimit = bodyLimit.atMost(budget.bodyBytesMax());
        this.budget = budget;
        this.costs = new BodyCosts(tree.root(), budget.workBytesMax());
        this.readiness = new Readiness(tree.root());
        this.metrics = metrics;
        Committer committer = new Committer(tree);
        this.routes = new Routes(login, watches, store, metrics);
        this.grpc = new GrpcApi(costs, new GrpcTree(tree, committer, watches), new GrpcReflection(tree), longReplies);
    }

    private RequestLimit limit(int runningMax) {
        return new RequestLimit(runningMax, WAIT_MILLIS_MAX, this::getServer);
    }

    /** Returns whether a path begins like one that the server answers. */
    static boolean isOwnPath(String path) {
        return PageResource.has(path)
                || Stream.of("/v1", "/livez", "/readyz", LoginResource.CODE_PATH, ServerMetrics.PATH)
                        .anyMatch(own -> Routes.isAt(path, own));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        long began = System.nanoTime();
        Request.addCompletionListener(request, fault -> record(request, response, began));
        request.addIdleTimeoutListener(timeout -> false); // clients can be too slow, but the work may take long
        String path = String.valueOf(request.getHttpURI().getPath());
        MemoryBudget.Share memory = (GrpcApi.isHealth(path) ? probeBudget : budget).open(request);
        if (memory == null) { // a response would be one more thing that a client can leave unread
            callback.failed(new Request.Handler.AbortException("too many requests are open"));
            return true;
        }
        if (!memory.tryHold(Math.max(0, HeadCost.of(request) - MemoryBudget.FREE_BYTES))) {
            String busy = "the server has no memory left for long URLs and headers; try again";
            sendFault(new HttpFault(503, FaultKind.TRY_AGAIN, busy), request, response, callback);
            return true;
        }
        try {
            site.check(request);
            site.share(request, response);
            if (SiteGuard.isPreflight(request)) {
                send(SiteGuard.preflight(), request, response, callback);
                return true;
            }
            if (path.equals("/livez")) {
                send(Reply.text("text/plain", "ok\n"), request, response, callback);
                return true;
            }
            if (path.equals("/readyz")) {
                send(readiness.reply(), request, response, callback);
                return true;
            }
            if (GrpcApi.isHealth(path)) {
                Call probe = GrpcApi.probe(request, memory);
                probe.receive(() -> answer(probe, path, response, callback));
                return true;
            }
            boolean isMistyped =
                    PageResource.isForBrowser(request) && routes.of(path).equals(Routes.OTHER);
            if ((PageResource.has(path) || isMistyped) && READS.contains(request.getMethod())) {
                send(PageResource.reply(request), request, response, callback);
                return true;
            }
            if (path.equals(LoginResource.CODE_PATH)) {
                send(login.redeem(request, response), request, response, callback);
                return true;
            }
            Caller caller = caller(request);
            request.setAttribute(CALLER, caller.name());
            boolean isGrpc = GrpcReply.isFor(request);
            Call call = new Call(request, caller, isGrpc ? GrpcApi.limit(path, caller, bodyLimit) : bodyLimit, memory);
            call.require(isGrpc ? Role.READ : routes.find(call.method(), path).role());
            Runnable work = () -> answer(call, path, response, callback);
            Consumer<HttpFault> refuse = fault -> fail(fault, request, response, callback);
            if (Routes.isAt(path, StoreResource.PREFIX)) {
                storeCalls.run(work, refuse);
            } else if (READS.contains(call.method())) {
                reads.run(work, refuse);
            } else if (isGrpc && GrpcReflection.PATHS.contains(path)) {
                request.addIdleTimeoutListener(timeout -> true); // a thread waits for the client's next question
                reads.run(work, refuse);
            } else {
                call.receive(() -> writes.run(work, refuse));
            }
        } catch (RuntimeException | IOException e) {
            fail(e, request, response, callback);
        }
        return true;
    }

    private void answer(Call call, String path, Response response, Callback callback) {
        try {
            if (GrpcReply.isFor(call.request())) {
                grpc.answer(call, response, callback);
            } else {
                call.serve(tree.service().as(call.caller().name()));
                call.reserve(costs.ofJson(call));
                Answer answer = routes.find(call.method(), path).handler().apply(call);
                if (answer instanceof Reply reply) {
                    send(reply, call.request(), response, callback);
                } else {
                    ((Answer.Direct) answer).send(response, callback);
                }
            }
        } catch (Throwable e) { // whatever it is, the client gets an answer, and the next request its turn
            fail(e, call.request(), response, callback);
        } finally {
            call.endWork();
        }
    }

    private void record(Request request, Response response, long began) {
        long nanos = System.nanoTime() - began;
        Object caller = request.getAttribute(CALLER);
        REQUESTS.info(
                "{} {} {} {} {} ms",
                request.getMethod(),
                request.getHttpURI().getPath(),
                Objects.requireNonNullElse(request.getAttribute(GrpcReply.FAILED), response.getStatus()),
                caller == null ? "-" : caller,
                nanos / 1_000_000);
        if (metrics != null) {
            metrics.answered(request, response, routes, nanos);
        }
    }

    private Caller caller(Request request) {
        for (Login login : logins) {
            Caller caller = login.caller(request);
            if (caller == null) {
                continue;
            }
            if (caller.byCookie()
                    && !READS.contains(request.getMethod())
                    && !request.getHeaders().contains(PAGE_HEADER)) {
                throw new HttpFault(
                        403,
                        FaultKind.REFUSED,
                        "a cookie alone makes no changes; scripts send a token as Authorization: Bearer TOKEN");
            }
            return caller;
        }
        throw new HttpFault(
                401,
                FaultKind.REFUSED,
                "say who you are: Authorization: Bearer TOKEN, with a token that revtree token has made");
    }

    // Responses

    private void send(Reply reply, Request request, Response response, Callback callback) throws IOException {
        response.setStatus(reply.status());
        HttpFields.Mutable headers = response.getHeaders();
        headers.put("Cache-Control", "private, no-cache");
        headers.put("X-Content-Type-Options", "nosniff");
        reply.headers().forEach(headers::put);
        if (reply.type() != null) {
            headers.put("Content-Type", reply.type());
        }
        try (ReplyStream out = new ReplyStream(request, response, longReplies)) {
            reply.content().write(out);
            out.end(callback);
        }
    }

    /** Answers a request that Jetty refuses by itself: one that is not HTTP, is too long, or comes during the stop. */
    boolean refused(Request request, Response response, Callback callback) throws IOException {
        int status = response.getStatus();
        FaultKind kind = switch (status) {
            case 413, 414, 431 -> FaultKind.TOO_LARGE;
            case 408, 503 -> FaultKind.TRY_AGAIN;
            default -> status < 500 ? FaultKind.INVALID : FaultKind.INTERNAL;
        };
        String message = String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE));
        send(
                Problem.of(
                        new HttpFault(status, kind, message),
                        ValueForm.of(request).json(tree.service())),
                request,
                response,
                callback);
        return true;
    }

    private void fail(Throwable fault, Request request, Response response, Callback callback) {
        sendFault(fault, request, response, UnreadBody.discardBefore(callback, request, discarding));
    }

    private void sendFault(Throwable fault, Request request, Response response, Callback callback) {
        boolean isGone = response.isCommitted() && fault instanceof IOException;
        if (GrpcReply.isFor(request) && !isGone) {
            GrpcReply.fail(fault, request, response, callback);
            return;
        }
        if (response.isCommitted()) {
            if (fault instanceof IOException) {
                LOG.debug(
                        "{} {}: the client is gone, or reads too slowly",
                        request.getMethod(),
                        request.getHttpURI().getPath());
            } else {
                LOG.warn(
                        "{} {} broke off",
                        request.getMethod(),
                        request.getHttpURI().getPath(),
                        fault);
            }
            callback.failed(fault); // the client sees that the response is not whole
            return;
        }
        response.reset();
        UnreadBody.announceClose(request, response);
        site.share(request, response);
        try {
            Reply reply = Problem.of(fault, ValueForm.of(request).json(tree.service()));
            if (reply.status() == 500) {
                LOG.warn(
                        "{} {} failed",
                        request.getMethod(),
                        request.getHttpURI().getPath(),
                        fault);
            }
            send(reply.status() == 401 ? reply.with("WWW-Authenticate", "Bearer") : reply, request, response, callback);
        } catch (IOException | RuntimeException e) {
            callback.failed(e);
        }
    }
}
