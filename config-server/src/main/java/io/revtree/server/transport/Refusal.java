package io.revtree.server.transport;

import io.revtree.FaultKind;
import org.jspecify.annotations.Nullable;

/** Thrown for a request that a login or a limit keeps from the tree. Each protocol has its own status for the reason. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Reason of a refusal. */
    public enum Reason {
        /** The body is broken. */
        MALFORMED(FaultKind.INVALID),
        /** The request proves no caller. */
        UNAUTHENTICATED(FaultKind.REFUSED),
        /** The caller's role, or the site that sent the request, does not allow it. */
        FORBIDDEN(FaultKind.REFUSED),
        /** The body arrives too slowly. */
        TOO_SLOW(FaultKind.TRY_AGAIN),
        /** The request exceeds a limit by itself. */
        TOO_LARGE(FaultKind.TOO_LARGE),
        /** The request exceeds a limit together with others. */
        BUSY(FaultKind.TRY_AGAIN),
        /** The server lacks the method or the encoding. */
        UNSUPPORTED(FaultKind.INVALID);

        private final FaultKind kind;

        Reason(FaultKind kind) {
            this.kind = kind;
        }
    }

    private final Reason reason;

    public Refusal(Reason reason, String message) {
        this(reason, message, null);
    }

    public Refusal(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    public FaultKind kind() {
        return reason.kind;
    }
}
