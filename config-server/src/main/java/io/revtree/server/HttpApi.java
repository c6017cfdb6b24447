package io.revtree.server;

import io.revtree.FaultKind;
import io.revtree.server.http.Answer;
import io.revtree.server.http.BodyCosts;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.HttpResponses;
import io.revtree.server.http.Reply;
import io.revtree.server.http.Route;
import io.revtree.server.http.SiteGuard;
import io.revtree.server.login.Admissions;
import io.revtree.server.oidc.CodeFlow;
import io.revtree.server.page.PageResource;
import io.revtree.server.resource.AgentResource;
import io.revtree.server.resource.LoginResource;
import io.revtree.server.resource.Routes;
import io.revtree.server.resource.StoreResource;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.MemoryBudget;
import io.revtree.server.transport.PathPrefix;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.ReplyRoom;
import io.revtree.server.transport.RequestLimit;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Entry of all HTTP requests but those of gRPC. It answers the few that need no login, and passes the others to their
 * route when they have a place and memory. Thread-safe.
 */
final class HttpApi extends Handler.Abstract {

    private static final Set<String> READS = Set.of("GET", "HEAD");

    private final SiteGuard site;
    private final Admissions admissions;
    private final Limits limits;
    private final Routes routes;
    private final LoginResource login;
    private final CodeFlow codeFlow;
    private final Readiness readiness;
    private final HttpResponses responses;
    private final BodyCosts costs;

    HttpApi(
            SiteGuard site,
            Admissions admissions,
            Limits limits,
            Routes routes,
            LoginResource login,
            CodeFlow codeFlow,
            Readiness readiness,
            HttpResponses responses) {
        this.site = site;
        this.admissions = admissions;
        this.limits = limits;
        this.routes = routes;
        this.login = login;
        this.codeFlow = codeFlow;
        this.readiness = readiness;
        this.responses = responses;
        this.costs = new BodyCosts(limits.memory().workBytesMax());
    }

    /** Returns whether a path begins like one that the server answers. */
    static boolean isOwnPath(String path) {
        return PageResource.has(path)
                || Stream.of("/v1", "/livez", "/readyz", LoginResource.CODE_PATH, Routes.METRICS)
                        .anyMatch(own -> PathPrefix.isAt(path, own));
    }

    /** Returns the name of a path in metrics. */
    String route(String path) {
        return PageResource.has(path) ? "page" : routes.of(CodeFlow.has(path) ? LoginResource.CODE_PATH : path);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        MemoryBudget.Share memory = limits.memory().open(request, callback);
        if (memory == null) {
            return true;
        }
        try {
            memory.holdHead(request);
            site.check(request);
            site.share(request, response);
            Reply open = withoutLogin(request, response);
            if (open != null) {
                responses.send(open, request, response, callback);
            } else {
                admit(new HttpCall(request, admissions.of(request), limits.body(), memory), response, callback);
            }
        } catch (RuntimeException | IOException e) {
            responses.fail(e, request, response, callback);
        }
        return true;
    }

    /** Returns the reply to a request that needs no login; null for all others. */
    private @Nullable Reply withoutLogin(Request request, Response response) throws IOException {
        String path = String.valueOf(request.getHttpURI().getPath());
        if (SiteGuard.isPreflight(request)) {
            return SiteGuard.preflight();
        }
        if (path.equals("/readyz") && !readiness.isReady()) {
            throw new HttpFault(503, FaultKind.TRY_AGAIN, "the store cannot be read; the server's log has more");
        }
        if (path.equals("/livez") || path.equals("/readyz")) {
            return Reply.text("text/plain", "ok\n");
        }
        if (CodeFlow.has(path)) {
            return codeFlow.answer(path, request, response);
        }
        boolean isMistyped =
                PageResource.isForBrowser(request) && routes.of(path).equals(Routes.OTHER);
        if ((PageResource.has(path) || isMistyped) && READS.contains(request.getMethod())) {
            return PageResource.reply(request);
        }
        return path.equals(LoginResource.CODE_PATH) ? login.redeem(request, response) : null;
    }

    /** Lets a call wait for its body and its place, without a thread. */
    private void admit(HttpCall call, Response response, Callback callback) {
        Route route = routes.find(call.method(), call.path());
        boolean isForStore = PathPrefix.isAt(call.path(), StoreResource.PREFIX);
        if (isForStore) {
            call.caller().requireStoreAccess();
        }
        call.caller().require(route.role());
        if (!Routes.WITHOUT_RIGHTS.contains(route.path())) {
            call.permit().requireAnyRight();
        }
        if (route.role() != Role.READ) {
            ReplyRoom.neverRefuse(call.request());
        }
        Runnable work = () -> call.work(() -> answer(route, call, response, callback));
        Consumer<Refusal> refuse = refusal -> responses.fail(refusal, call.request(), response, callback);
        if (isForStore) {
            limits.storeCalls().run(work, refuse);
        } else if (READS.contains(call.method())) {
            limits.reads().run(work, refuse);
        } else {
            RequestLimit places = switch (route.path()) {
                case AgentResource.CALL -> limits.arrivingAgents();
                case Routes.TABLE -> limits.reads();
                default -> limits.writes();
            };
            call.receive(() -> places.run(work, refuse));
        }
    }

    private void answer(Route route, HttpCall call, Response response, Callback callback) {
        try {
            boolean editsNoNode = AgentResource.has(route) || route.path().startsWith("/v1/proposals/");
            call.reserve(editsNoNode ? BodyCosts.ofPlainJson(call) : costs.ofJson(call));
            Answer answer = route.handler().apply(call);
            if (answer instanceof Reply reply) {
                responses.send(reply, call.request(), response, callback);
            } else {
                ((Answer.Direct) answer).send(response, callback);
            }
        } catch (Throwable e) { // whatever it is, the client gets an answer, and the next request its turn
            responses.fail(e, call.request(), response, callback);
        } finally {
            call.endWork();
        }
    }
}
