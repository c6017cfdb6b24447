package io.revtree.service.client;

import com.google.gson.JsonObject;
import io.revtree.ChangeId;
import io.revtree.ConfigException;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.ShiftedElementException;
import io.revtree.TransactionId;
import io.revtree.UnexpectedChangeException;
import io.revtree.UnknownCommitException;
import io.revtree.service.json.FaultReason;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translation of an unsuccessful response into the exception that the service has thrown, or into one that says who else
 * has answered.
 *
 * @param server the URL of the server, for messages
 * @param answers reads the nodes in conflicts and changes
 */
record Refusals(String server, Answers answers) {

    private static final String SHORTER = "give shorter paths and conditions";

    /** The answer 401, with the server's reason as its message. The remedy depends on the source of the token. */
    static final class NoLogin extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoLogin(String reason) {
            super(reason);
        }
    }

    static String type(HttpURLConnection response) {
        return Objects.requireNonNullElse(response.getContentType(), "").toLowerCase(Locale.ROOT);
    }

    /** Returns the exception for a write that may have been carried out. */
    static UnknownOutcomeException unknownOutcome(String problem, @Nullable Exception cause) {
        return new UnknownOutcomeException(
                problem + "; the outcome is unknown, so check whether the change was made before you repeat it", cause);
    }

    RuntimeException of(ApiRequest request, int status, HttpURLConnection response) throws IOException {
        boolean isProblem = type(response).startsWith("application/problem+json");
        InputStream body = response.getErrorStream();
        JsonObject problem = isProblem && body != null ? answers.parse(Connection.text(body)) : new JsonObject();
        if (status != 401 && problem.has("kind")) {
            return byServer(request, status, problem);
        }
        RuntimeException fault = isProblem && status == 401
                ? new NoLogin(Objects.requireNonNullElse(Answers.textOrNull(problem, "detail"), ""))
                : byOther(request, status, response);
        response.disconnect();
        return fault;
    }

    private RuntimeException byServer(ApiRequest request, int status, JsonObject problem) {
        String detail = Answers.text(problem, "detail");
        if (status == 413) {
            return RequestException.unfit(detail
                    + (Set.of("/v1/plan", "/v1/apply").contains(request.route())
                            ? "; a folder is one request, so raise the limits of the server,"
                                    + " or divide the files among folders with other names and patterns"
                            : request.route().equals("/v1/schema")
                                    ? "; a schema is one request, so raise the limits of the server"
                                    : "; a command is one request, so import or edit a smaller part of the tree"));
        }
        if (status == 414) {
            return RequestException.unfit("the URL of the request is too long for the server; " + SHORTER);
        }
        FaultReason reason = named(FaultReason.values(), Answers.textOrNull(problem, "reason"));
        if (reason != null) {
            return exception(request, reason, problem);
        }
        if (status == 404) {
            // Whatever else is missing has a reason.
            return new StoreException(server + " has no route " + request.route() + "; check the path in the URL");
        }
        FaultKind kind = named(FaultKind.values(), Answers.text(problem, "kind"));
        return switch (kind == null ? FaultKind.INVALID : kind) {
            case TRY_AGAIN -> new StoreUnavailableException(detail);
            case OUTCOME_UNKNOWN ->
                problem.has("transaction")
                        ? new UnknownCommitException(
                                TransactionId.parse(Answers.text(problem, "transaction")), detail, null)
                        : new UnknownOutcomeException(detail);
            case STORE -> new StoreException(detail);
            case INTERNAL ->
                request.isWrite()
                        ? unknownOutcome(server + ": " + detail, null)
                        : new StoreException(server + ": " + detail);
            default -> RequestException.unfit(detail);
        };
    }

    private ConfigException exception(ApiRequest request, FaultReason reason, JsonObject problem) {
        return switch (reason) {
            case CONFLICTS -> new MergeConflictException(answers.conflicts(problem));
            case SHIFTED_ELEMENT -> {
                String path = Answers.text(problem, "path");
                String detail = Answers.text(problem, "detail");
                yield new ShiftedElementException(
                        path, Answers.text(problem, "container"), RequestException.problemIn(detail, path));
            }
            case VIOLATIONS ->
                new RuleViolationException(
                        answers.violations(problem),
                        Answers.number(problem, "violation_count"),
                        Objects.requireNonNullElse(Answers.textOrNull(problem, "remedy"), ""));
            case ADVICE -> new AdviceException(answers.readAll(Advice.class, problem, "advice"));
            case UNEXPECTED_CHANGE ->
                new UnexpectedChangeException(ChangeId.parse(request.parameter("expect")), answers.preview(problem));
            default -> reason.exception(Answers.textOrNull(problem, "path"), Answers.text(problem, "detail"));
        };
    }

    /** Returns the constant with a name; null if there is none. */
    private static <E extends Enum<E>> @Nullable E named(E[] all, @Nullable String name) {
        return Arrays.stream(all)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private StoreException byOther(ApiRequest request, int status, HttpURLConnection response) {
        if (status / 100 == 3) {
            String target = Objects.requireNonNullElse(response.getHeaderField("Location"), "another URL");
            return new StoreException(server + " redirects to " + target.split("\\?", 2)[0]
                    + "; use the URL at which the server itself answers");
        }
        String remedy = switch (status) {
            case 413 -> "raise its limit for requests (client_max_body_size in nginx)";
            case 414 -> SHORTER + ", or raise its limit for URLs (large_client_header_buffers in nginx)";
            case 401, 403, 407 -> "check its access rules";
            case 408, 429 -> "try again later";
            default -> status >= 500 ? "check that the server behind it runs" : "check the host, port and path";
        };
        String message = server + " is not a Revtree server: a proxy or another program answers"
                + (status < 0 ? "" : " " + status) + "; " + remedy;
        // A proxy also gives up on a server that has done its work.
        boolean isRefused = status / 100 == 4 || status == 503;
        if (request.isWrite() && !isRefused) {
            return unknownOutcome(message, null);
        }
        return status >= 502 && status <= 504 ? new StoreUnavailableException(message) : new StoreException(message);
    }
}
