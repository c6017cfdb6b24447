package io.revtree.service.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import io.revtree.service.json.FaultReason;
import io.revtree.service.request.CallRequest;
import io.revtree.service.request.TimeText;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The two routes of a server that an agent uses. A fault is a {@link Result} instead of an exception, because an agent must know whether
 * Revtree itself has answered. Thread-safe.
 */
public final class AgentRoutes {
    /** The time for which a server keeps a request for a call by default. */
    private static final Duration WAIT = Duration.ofSeconds(25);

    /**
     * The end of one request.
     *
     * @param status the HTTP status; 0 if there is no answer, or only that of a proxy
     * @param body the call or the server's problem; otherwise empty
     * @param fault a text for the log; empty after a success
     */
    public record Result(int status, JsonObject body, String fault) {
        /** Returns the result of a request that Revtree has not answered. */
        public static Result unanswered(String fault) {
            return new Result(0, new JsonObject(), fault);
        }

        /** Returns whether Revtree has answered, if only with a refusal. */
        public boolean isAnswered() {
            return status != 0;
        }

        /** Returns whether the request itself is wrong, unlike a token, a right or a single call. */
        public boolean isMistake() {
            String reason = Answers.textOrNull(body, "reason");
            return Stream.of(FaultReason.MALFORMED, FaultReason.UNFIT, FaultReason.INVALID_PATH)
                    .anyMatch(mistake -> mistake.name().equals(reason));
        }
    }

    private final ServerUrl address;

    /** The JDK pools connections by their TLS factory. With a second one, only reports cost a handshake, and not each wait of a fleet. */
    private final ServerUrl reportAddress;

    private final Credentials credentials;
    private final CallRequest agent;
    private final Answers answers = new Answers(new ReceivedSchemas());

    /**
     * Creates the routes for one agent, without connecting.
     *
     * @throws InvalidStoreUrlException if the URL is wrong, or would not protect a token
     */
    public AgentRoutes(String url, Credentials credentials, CallRequest agent) {
        this.address = patient(url);
        this.reportAddress = agent.fallBack().isZero() ? address : patient(url);
        this.credentials = credentials;
        this.agent = agent;
    }

    private static ServerUrl patient(String url) {
        ServerUrl given = ServerUrl.parse(url);
        return new ServerUrl(
                given.base(),
                given.tls(),
                given.connectTimeout(),
                given.requestTimeout().plus(WAIT));
    }

    /** Asks for the next call. Completing the future ends the request. */
    public CompletableFuture<Result> call(boolean isLost, AgentStatement statement) {
        return start(
                address,
                post("call")
                        .header(AgentStatement.HEADER, statement.header())
                        .with("path", agent.path())
                        .with("fall_back", agent.fallBack().isZero() ? null : TimeText.of(agent.fallBack()))
                        .flag("lost", isLost)
                        .flag("wanted_only", agent.isWantedOnly()));
    }

    /** Sends a report. The limit also covers the look-up of the host's name, which no time-out of a socket does. */
    public Result report(JsonObject report, Duration limit) {
        return start(reportAddress, post("report").body(report.toString()))
                .completeOnTimeout(
                        Result.unanswered(address.base() + " gave no answer in time"),
                        limit.toNanos(),
                        TimeUnit.NANOSECONDS)
                .join();
    }

    private ApiRequest post(String route) {
        ApiRequest request = new ApiRequest(
                "POST",
                "/v1/reconcilers/" + URLEncoder.encode(agent.reconciler(), StandardCharsets.UTF_8) + "/" + route);
        // An established connection can survive a change of the firewall, so none is left for a report to use.
        boolean mayKeepConnection = agent.fallBack().isZero() || (route.equals("call") && address.tls() != null);
        return mayKeepConnection ? request : request.header("Connection", "close");
    }

    private CompletableFuture<Result> start(ServerUrl way, ApiRequest request) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        Connection.startDaemon("revtree-request", () -> {
            try {
                result.complete(exchange(way, request, result));
            } catch (StoreException e) {
                result.complete(Result.unanswered(String.valueOf(e.getMessage())));
            } catch (IOException e) {
                result.complete(
                        Result.unanswered(address.base() + " gave no whole answer (" + Connection.reason(e) + ")"));
            } catch (RuntimeException | Error e) { // the message of a parser can quote a secret
                result.complete(Result.unanswered(address.base() + " gave an answer that cannot be read ("
                        + e.getClass().getSimpleName() + ")"));
            }
        });
        return result;
    }

    private Result exchange(ServerUrl way, ApiRequest request, CompletableFuture<Result> result) throws IOException {
        Connection connection = new Connection(way, credentials, answers);
        HttpURLConnection http =
                connection.connect(credentials.token(), request, "application/json", request.body().length);
        var _ = result.thenAccept(end -> {
            if (!end.isAnswered()) {
                Connection.startDaemon("revtree-request", http::disconnect); // that can wait for the reading thread
            }
        });
        if (result.isDone()) {
            return result.join();
        }
        connection.write(request.body(), http);
        int status = Connection.status(http);
        if (status == 204) {
            return new Result(status, new JsonObject(), "");
        }
        if (status == 200 && Refusals.type(http).startsWith("application/json")) {
            JsonObject call = parse(Connection.body(http));
            if (Stream.of("path", "number", "commit", "wanted", "removed", "timeout", "rollback")
                    .allMatch(call::has)) {
                return new Result(status, call, "");
            }
        } else if (status >= 400 && Refusals.type(http).startsWith("application/problem+json")) {
            if (status == 401) { // the JDK drops the body of this answer
                return new Result(
                        status,
                        new JsonObject(),
                        address.base()
                                + " needs a valid token; make one there with revtree token NAME, and give it with --token-file");
            }
            InputStream body = http.getErrorStream();
            JsonObject problem = body == null ? new JsonObject() : parse(body);
            if (problem.has("kind")) {
                return new Result(status, problem, Answers.text(problem, "detail"));
            }
        }
        return Result.unanswered("a proxy or another program answers " + status + " at " + address.base()
                + (status == 504
                        ? "; give the proxy a time-out of 30s or more, and check that the server runs"
                        : "; check the URL, and that the server runs"));
    }

    private static JsonObject parse(InputStream body) throws IOException {
        try (body) {
            return JsonParser.parseReader(new InputStreamReader(body, StandardCharsets.UTF_8))
                    .getAsJsonObject();
        }
    }
}
