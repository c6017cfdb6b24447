package io.revtree.server.http;

import io.revtree.FaultKind;
import io.revtree.server.login.AuditLog;
import io.revtree.server.transport.Limits;
import io.revtree.server.transport.Refusal;
import io.revtree.server.transport.ReplyRoom;
import io.revtree.server.transport.ReplyStream;
import io.revtree.server.transport.UnreadBody;
import io.revtree.service.TreeService;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sender of the replies and faults of HTTP. Thread-safe.
 *
 * @param tree has the schemas of the nodes in faults; nothing is read from it
 * @param audit gets every refusal
 */
public record HttpResponses(SiteGuard site, Limits limits, TreeService tree, AuditLog audit) {

    private static final Logger LOG = LoggerFactory.getLogger(HttpResponses.class);

    public void send(Reply reply, Request request, Response response, Callback callback) throws IOException {
        response.setStatus(reply.status());
        HttpFields.Mutable headers = response.getHeaders();
        headers.put("Cache-Control", "private, no-cache");
        headers.put("X-Content-Type-Options", "nosniff");
        reply.headers().forEach(headers::put);
        if (reply.type() != null) {
            headers.put("Content-Type", reply.type());
        }
        try (ReplyStream out = new ReplyStream(request, response, limits.replyRoom(request))) {
            reply.content().write(out);
            out.end(callback);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            if (!ReplyRoom.isOfWrite(request) || !reply.headers().containsKey(Reply.COMMIT)) {
                throw e;
            }
            // The status of the fault would say that nothing was changed.
            throw new HttpFault(
                    504,
                    FaultKind.OUTCOME_UNKNOWN,
                    "commit " + reply.headers().get(Reply.COMMIT)
                            + " was made, but its changes cannot be read; do not repeat the request",
                    e);
        }
    }

    /** Answers a request that Jetty refuses by itself: one that is not HTTP, is too long, or comes during the stop. */
    public boolean sendError(Request request, Response response, Callback callback) throws IOException {
        int status = response.getStatus();
        FaultKind kind = switch (status) {
            case 413, 414, 431 -> FaultKind.TOO_LARGE;
            case 408, 503 -> FaultKind.TRY_AGAIN;
            default -> status < 500 ? FaultKind.INVALID : FaultKind.INTERNAL;
        };
        String message = String.valueOf(request.getAttribute(ErrorHandler.ERROR_MESSAGE));
        send(problem(new HttpFault(status, kind, message), request), request, response, callback);
        return true;
    }

    /** Answers with a fault, or breaks the response off if it has begun. */
    public void fail(Throwable fault, Request request, Response response, Callback completion) {
        String name = request.getMethod() + " " + request.getHttpURI().getPath();
        if (response.isCommitted()) {
            if (fault instanceof IOException) {
                LOG.debug("{}: the client is gone, or reads too slowly", name);
            } else {
                LOG.warn("{} broke off", name, fault);
            }
            completion.failed(fault); // the client sees that the response is not whole
            return;
        }
        Callback callback = limits.afterRefusal(request, completion);
        response.reset();
        UnreadBody.announceClose(request, response);
        site.share(request, response);
        try {
            Reply reply = problem(fault instanceof Refusal refusal ? withStatus(refusal) : fault, request);
            if (reply.status() == 500) {
                LOG.warn("{} failed", name, fault);
            } else if (reply.status() == 401 || reply.status() == 403) {
                audit.refusal(request, reply.status(), String.valueOf(fault.getMessage()));
            }
            send(reply.status() == 401 ? reply.with("WWW-Authenticate", "Bearer") : reply, request, response, callback);
        } catch (IOException | RuntimeException e) {
            callback.failed(e);
        }
    }

    private Reply problem(Throwable fault, Request request) {
        return Problem.of(fault, ValueForm.of(request).json(tree));
    }

    private static HttpFault withStatus(Refusal refusal) {
        int status = switch (refusal.reason()) {
            case MALFORMED -> 400;
            case UNAUTHENTICATED -> 401;
            case FORBIDDEN -> 403;
            case TOO_SLOW -> 408;
            case TOO_LARGE -> 413;
            case UNSUPPORTED -> 501;
            case BUSY -> 503;
        };
        return new HttpFault(status, refusal.kind(), String.valueOf(refusal.getMessage()), refusal);
    }
}
