package io.revtree.server;

import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.UnknownCommitException;
import java.util.List;
import org.eclipse.jetty.http.HttpStatus;

/** Turns faults into responses with problem details (RFC 9457). */
final class Problem {

    static final String TYPE = "application/problem+json";

    /** Seconds after which a client may try again. */
    private static final String RETRY_AFTER = "1";

    private Problem() {}

    /**
     * Returns the response for a fault.
     *
     * @param json writes the messages of conflicts
     */
    static Reply of(Throwable fault, TreeJson json) {
        HttpFault own = fault instanceof HttpFault refused ? refused : null;
        FaultKind kind = own == null ? FaultKind.of(fault) : own.kind();
        int status = own == null ? status(kind) : own.status();
        String detail = detail(kind, fault);
        Reply reply = Reply.json(status, TYPE, out -> {
            out.beginObject();
            out.name("title").value(HttpStatus.getMessage(status));
            out.name("status").value(status);
            out.name("detail").value(detail);
            out.name("kind").value(kind.name());
            if (fault instanceof ConfigException known && known.path() != null) {
                out.name("path").value(known.path());
            }
            if (fault instanceof UnknownCommitException unknown) {
                out.name("transaction").value(unknown.transactionId().toString());
            }
            List<Conflict> conflicts =
                    fault instanceof MergeConflictException conflict ? conflict.conflicts() : List.of();
            if (!conflicts.isEmpty()) {
                json.conflicts(out, conflicts);
            }
            out.endObject();
        });
        String allowed = own == null ? null : own.allowed();
        if (allowed != null) {
            return reply.with("Allow", allowed);
        }
        return status == HttpStatus.SERVICE_UNAVAILABLE_503 ? reply.with("Retry-After", RETRY_AFTER) : reply;
    }

    /** Returns what a client is told of a fault. */
    static String detail(FaultKind kind, Throwable fault) {
        return kind == FaultKind.INTERNAL
                ? "unexpected " + fault.getClass().getSimpleName() + "; the server's log has more"
                : String.valueOf(fault.getMessage());
    }

    static int status(FaultKind kind) {
        return switch (kind) {
            case INVALID -> 400;
            case NOT_FOUND -> 404;
            case EXISTS, CONFLICT -> 409;
            case REFUSED -> 422;
            case GONE -> 410;
            case TOO_LARGE -> 413;
            case TRY_AGAIN -> 503;
            case OUTCOME_UNKNOWN -> 504;
            case STORE, DAMAGED, INTERNAL -> 500;
        };
    }
}
