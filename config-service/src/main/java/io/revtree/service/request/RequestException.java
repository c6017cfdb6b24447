package io.revtree.service.request;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import org.jspecify.annotations.Nullable;

/** Thrown when the service refuses a request. The message names the problem and the remedy in words that suit every front end. */
public final class RequestException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /** The reasons that front ends tell apart. */
    public enum Reason {
        /** The request is wrong for any tree. The shell calls this wrong usage. */
        MALFORMED(FaultKind.INVALID),
        /** The request does not fit this tree. */
        UNFIT(FaultKind.INVALID),
        /** A condition of the request does not hold. */
        CONDITION_FAILED(FaultKind.CONFLICT),
        /** The history has no commit that an undo can reverse. */
        NOTHING_TO_UNDO(FaultKind.CONFLICT),
        /** The caller lacks a right. */
        FORBIDDEN(FaultKind.REFUSED),
        /** The change must be proposed, since it reaches a protected path, or one that the caller may only propose. */
        PROTECTED(FaultKind.REFUSED),
        /** The change has a conflict that the caller may not read. */
        HIDDEN_CONFLICT(FaultKind.CONFLICT),
        /** The proposal has ended, exists already, or has nothing to land. */
        PROPOSAL_CONFLICT(FaultKind.CONFLICT);

        private final FaultKind kind;

        Reason(FaultKind kind) {
            this.kind = kind;
        }
    }

    private final Reason reason;

    /** Creates an exception with a reason and a message. */
    public RequestException(Reason reason, String message) {
        super(FaultKind.INVALID, null, message);
        this.reason = reason;
    }

    /** Returns the exception for a request that is wrong for any tree. */
    public static RequestException malformed(String message) {
        return new RequestException(Reason.MALFORMED, message);
    }

    /** Returns the exception for a request that does not fit the tree. */
    public static RequestException unfit(String message) {
        return new RequestException(Reason.UNFIT, message);
    }

    /** Returns the exception for a caller who lacks a right. */
    public static RequestException forbidden(String message) {
        return new RequestException(Reason.FORBIDDEN, message);
    }

    /** Returns whether a fault is a refusal by rights, which HTTP answers with 403. */
    public static boolean isForbidden(Throwable fault) {
        return fault instanceof RequestException refused && refused.reason.kind == FaultKind.REFUSED;
    }

    /** Returns the exception for a condition that does not hold. */
    public static RequestException conditionFailed(String message) {
        return new RequestException(Reason.CONDITION_FAILED, message);
    }

    /** Returns the kind of any fault that the service throws. Front ends call this instead of {@link FaultKind#of}. */
    public static FaultKind kindOf(Throwable fault) {
        if (fault instanceof AdviceException) {
            return FaultKind.REFUSED;
        }
        return fault instanceof RequestException refused ? refused.reason.kind : FaultKind.of(fault);
    }

    /**
     * Returns the problem in the message of a {@link ConfigException}, which has the documented form {@code path: problem}. The exception and
     * the answer of a server have only the path as a member of its own.
     */
    public static String problemIn(String message, @Nullable String path) {
        return path != null && message.startsWith(path + ": ") ? message.substring(path.length() + 2) : message;
    }

    /** Returns the reason. */
    public Reason reason() {
        return reason;
    }
}
