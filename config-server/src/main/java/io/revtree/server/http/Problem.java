package io.revtree.server.http;

import com.google.gson.stream.JsonWriter;
import io.revtree.ConfigException;
import io.revtree.ConfigPreview;
import io.revtree.FaultKind;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.SecretException;
import io.revtree.ShiftedElementException;
import io.revtree.UnexpectedChangeException;
import io.revtree.UnknownCommitException;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.FirstChanges;
import io.revtree.service.json.FaultReason;
import io.revtree.service.json.TreeJson;
import io.revtree.service.request.AdviceException;
import io.revtree.service.request.RequestException;
import java.io.IOException;
import org.eclipse.jetty.http.HttpStatus;

/** Turns faults into responses with problem details (RFC 9457). */
public final class Problem {

    static final String TYPE = "application/problem+json";

    /** Seconds after which a client may try again. */
    private static final String RETRY_AFTER = "1";

    private Problem() {}

    /**
     * Returns the response for a fault.
     *
     * @param json writes the nodes in conflicts and changes
     */
    public static Reply of(Throwable fault, TreeJson json) {
        return of(fault, json, FirstChanges.STANDARD_MAX);
    }

    /** Returns the response for a fault, with at most so many of the changes that the fault has. */
    public static Reply of(Throwable fault, TreeJson json, int changesMax) {
        HttpFault own = fault instanceof HttpFault refused ? refused : null;
        FaultKind kind = own == null ? RequestException.kindOf(fault) : own.kind();
        FaultReason reason = FaultReason.of(fault);
        int status = own != null
                ? own.status()
                : reason == FaultReason.CONDITION_FAILED
                        ? 412
                        : RequestException.isForbidden(fault) ? 403 : status(kind);
        Reply reply = Reply.json(status, TYPE, out -> {
            out.beginObject();
            out.name("title").value(HttpStatus.getMessage(status));
            out.name("status").value(status);
            out.name("detail").value(detail(kind, fault));
            out.name("kind").value(kind.name());
            if (reason != null) {
                out.name("reason").value(reason.name());
            }
            if (fault instanceof ConfigException known && known.path() != null) {
                out.name("path").value(known.path());
            }
            particulars(out, fault, json, changesMax);
            out.endObject();
        });
        String allowed = own == null ? null : own.allowed();
        if (allowed != null) {
            return reply.with("Allow", allowed);
        }
        return status == HttpStatus.SERVICE_UNAVAILABLE_503 ? reply.with("Retry-After", RETRY_AFTER) : reply;
    }

    private static void particulars(JsonWriter out, Throwable fault, TreeJson json, int changesMax) throws IOException {
        if (fault instanceof UnknownCommitException unknown) {
            out.name("transaction").value(unknown.transactionId().toString());
        } else if (fault instanceof MergeConflictException conflict) {
            json.conflicts(out, conflict.conflicts());
        } else if (fault instanceof InvalidJsonException invalid && invalid.line() > 0) {
            out.name("line").value(invalid.line());
            if (invalid.column() > 0) {
                out.name("column").value(invalid.column());
            }
            if (!invalid.place().isEmpty()) {
                out.name("place").value(invalid.place());
            }
            out.name("problem").value(invalid.problem());
        } else if (fault instanceof SecretException || fault.getCause() instanceof SecretException) {
            out.name("secret").value(true);
        } else if (fault instanceof ShiftedElementException shifted) {
            out.name("container").value(shifted.container());
        } else if (fault instanceof RuleViolationException refused) {
            TreeJson.violations(out, refused.violations(), refused.violationCount());
            if (!refused.remedy().isEmpty()) {
                out.name("remedy").value(refused.remedy());
            }
        } else if (fault instanceof AdviceException stopped) {
            json.member(out, "advice", stopped.advice());
        } else if (fault instanceof UnexpectedChangeException unexpected) {
            ConfigPreview now = unexpected.preview();
            json.member(out, "change_id", now.changeId());
            json.members(out, FirstChanges.of(now, changesMax));
            TreeJson.violations(out, now.violations(), now.violationCount());
        }
    }

    /** Returns what a client is told of a fault. */
    public static String detail(FaultKind kind, Throwable fault) {
        return kind == FaultKind.INTERNAL
                ? "unexpected " + fault.getClass().getSimpleName() + "; the server's log has more"
                : String.valueOf(fault.getMessage());
    }

    public static int status(FaultKind kind) {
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
