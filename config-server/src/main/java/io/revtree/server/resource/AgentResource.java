package io.revtree.server.resource;

import com.google.gson.JsonPrimitive;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.server.http.Answer;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.HttpResponses;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.http.Route;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.ReplyRoom;
import io.revtree.server.transport.SilentClient;
import io.revtree.service.agent.AgentService;
import io.revtree.service.agent.AgentService.Delivery;
import io.revtree.service.request.CallReport;
import io.revtree.service.request.CallRequest;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/** The two routes of agents. Neither holds a thread while it waits, for a call or for the transaction of a report. Thread-safe. */
public final class AgentResource {

    public static final String CALL = "/v1/reconcilers/{name}/call";
    static final String REPORT = "/v1/reconcilers/{name}/report";

    /** Below the time after which proxies and NAT gateways usually drop a silent connection. */
    private static final Duration WAIT = Duration.ofSeconds(25);

    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final int OUTPUT_CHARS_MAX = 1 << 20;

    private final AgentService agents;
    private final HttpResponses responses;
    private final Limits limits;

    /** Half of the requests that may be open, so that a fleet locks nobody else out. */
    private final Semaphore places;

    public AgentResource(AgentService agents, HttpResponses responses) {
        this.agents = agents;
        this.responses = responses;
        this.limits = responses.limits();
        this.places = new Semaphore(limits.memory().requestsMax() / 2);
    }

    public static boolean has(Route route) {
        return route.path().equals(CALL) || route.path().equals(REPORT);
    }

    Answer.Direct await(HttpCall call) {
        JsonBody.refuse(call);
        Parameters given = call.parameters();
        CallRequest request = new CallRequest(
                name(call),
                given.required("path"),
                Objects.requireNonNullElse(given.duration("fall_back"), Duration.ZERO),
                given.flag("lost"),
                given.flag("wanted_only"));
        Duration wait = Objects.requireNonNullElse(given.duration("wait"), WAIT);
        given.refuseOthers();
        AgentStatement statement = statement(call);
        if (wait.toSeconds() < 1 || wait.compareTo(WAIT_MAX) > 0) {
            throw HttpFault.badRequest("the parameter wait is from 1s to 5m");
        }
        // After a shared change, the waits of a fleet would otherwise keep ending together.
        Duration shortened = wait.minusMillis(ThreadLocalRandom.current().nextLong(wait.toMillis() / 5));
        return (response, callback) -> new LateResponse(call, response, callback).await(request, statement, shortened);
    }

    private static AgentStatement statement(HttpCall call) {
        String header = call.header(AgentStatement.HEADER);
        try {
            return header == null ? AgentStatement.NONE : AgentStatement.parse(header);
        } catch (IllegalArgumentException e) {
            throw HttpFault.badRequest("the header " + AgentStatement.HEADER
                    + " is malformed; write number=NUMBER&commit=COMMIT, with these members of the last call");
        }
    }

    Answer.Direct report(HttpCall call) {
        call.parameters().refuseOthers();
        ReplyRoom.neverRefuse(call.request());
        CallReport report = report(name(call), JsonBody.read(call, Reply.JSON, Map.of()));
        return (response, callback) ->
                new LateResponse(call, response, callback).acknowledge(agents.report(call.permit(), report));
    }

    private static CallReport report(String name, JsonPart body) {
        body.refuseOthers("path", "number", "exit_code", "output", "fell_back");
        JsonPart code = body.member("exit_code");
        JsonPart output = body.member("output");
        JsonPart fellBack = body.member("fell_back");
        if ((code == null) != (fellBack != null && fellBack.parse().equals(new JsonPrimitive(true)))) {
            throw HttpFault.badRequest("give either exit_code, or fell_back with true");
        }
        if (output != null && output.text().length() > OUTPUT_CHARS_MAX) {
            throw output.refusal("has more than " + OUTPUT_CHARS_MAX + " characters; send its last lines");
        }
        return new CallReport(
                name,
                body.required("path").text(),
                whole(body.required("number"), BigDecimal::longValueExact),
                code == null ? null : whole(code, BigDecimal::intValueExact),
                output == null ? "" : output.text());
    }

    /** Some programs print a long number with an exponent. */
    private static <N> N whole(JsonPart number, Function<BigDecimal, N> exact) {
        try {
            return exact.apply(new JsonPrimitive(number.scalar()).getAsBigDecimal());
        } catch (NumberFormatException | ArithmeticException e) {
            throw number.refusal("is not a whole number, or is too large");
        }
    }

    private static String name(HttpCall call) {
        return call.path().substring(CALL.indexOf('{'), call.path().lastIndexOf('/'));
    }

    /** A response that follows an event in the reconciler's thread, which must not wait for a client. */
    private final class LateResponse {
        private final HttpCall call;
        private final Response response;
        private final Callback callback;
        private final Executor threads;

        LateResponse(HttpCall call, Response response, Callback callback) {
            this.call = call;
            this.response = response;
            this.callback = callback;
            this.threads = call.request().getComponents().getExecutor();
        }

        void await(CallRequest request, AgentStatement statement, Duration wait) {
            if (!places.tryAcquire()) {
                throw new Refusal(
                        Refusal.Reason.BUSY,
                        "too many agents wait at this server; add a server, or give it a larger heap with java -Xmx");
            }
            Request.addCompletionListener(call.request(), fault -> places.release());
            ReplyRoom.neverRefuse(call.request());
            CompletableFuture<@Nullable Delivery> answer = new CompletableFuture<>();
            Runnable leave = agents.await(
                    call.permit(),
                    request,
                    statement,
                    () -> call.caller().isLoggedIn() && !SilentClient.hasLeft(call.request()),
                    answer::complete);
            call.request().addFailureListener(fault -> leave.run());
            Scheduler.Task end = call.request().getComponents().getScheduler().schedule(leave, wait);
            var _ = answer.thenAcceptAsync(
                    delivery -> {
                        end.cancel();
                        if (delivery == null) {
                            send(Reply.empty(204));
                        } else {
                            limits.reads()
                                    .run(() -> call.work(() -> deliver(delivery)), refusal -> fail(delivery, refusal));
                        }
                    },
                    threads);
        }

        private void deliver(Delivery delivery) {
            try {
                send(Reply.text(Reply.JSON, delivery.input() + "\n").with("Cache-Control", "no-store"));
            } catch (RuntimeException | OutOfMemoryError e) {
                fail(delivery, e);
            } finally {
                call.endWork();
            }
        }

        private void fail(Delivery delivery, Throwable fault) {
            delivery.fail(fault);
            responses.fail(fault, call.request(), response, callback);
        }

        void acknowledge(CompletableFuture<Void> recorded) {
            var _ = recorded.whenCompleteAsync(
                    (nothing, fault) -> {
                        if (fault == null) {
                            send(Reply.empty(204));
                        } else {
                            responses.fail(
                                    Objects.requireNonNullElse(fault.getCause(), fault),
                                    call.request(),
                                    response,
                                    callback);
                        }
                    },
                    threads);
        }

        private void send(Reply reply) {
            try {
                responses.send(reply, call.request(), response, callback);
            } catch (IOException | RuntimeException e) {
                responses.fail(e, call.request(), response, callback);
            }
        }
    }
}
