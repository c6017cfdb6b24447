package io.revtree;

import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import io.revtree.store.UnknownOutcomeException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The kind of a fault, for programs that answer others: a status of HTTP or gRPC follows from it. There may be more
 * kinds in later releases.
 */
public enum FaultKind {

    /** The call is not valid whatever the tree holds: a malformed path, another type, a schema with faults. */
    INVALID,

    /** There is no such node, revision or tree. */
    NOT_FOUND,

    /** The node or the tree exists already. */
    EXISTS,

    /** Others changed the same place, or have it for themselves: read again and decide. */
    CONFLICT,

    /** A hook, a check or a READ_ONLY field forbids the change. */
    REFUSED,

    /** The revision existed and was pruned. */
    GONE,

    /** A value, a key or a result is over a limit. */
    TOO_LARGE,

    /** Nothing was changed, and the same call can succeed later. */
    TRY_AGAIN,

    /** No answer came from the store, and the change may have been made; {@link ConfigRoot#landed} tells. */
    OUTCOME_UNKNOWN,

    /** The store failed, or holds what this program cannot read. */
    STORE,

    /** An object in the store is missing or damaged. */
    DAMAGED,

    /** Anything else, such as a fault of the program. */
    INTERNAL;

    /**
     * Returns the kind of an exception. It looks through those that only carry another one, such as
     * {@link ExecutionException}.
     *
     * @param fault any exception or error
     * @return its kind
     */
    public static FaultKind of(Throwable fault) {
        Throwable inner = fault;
        Throwable cause = carried(inner);
        while (cause != null) {
            inner = cause;
            cause = carried(inner);
        }
        if (inner instanceof ConfigException known) {
            return known.kind();
        }
        if (inner instanceof UnknownOutcomeException) {
            return OUTCOME_UNKNOWN;
        }
        if (inner instanceof StoreUnavailableException) {
            return TRY_AGAIN;
        }
        if (inner instanceof IllegalArgumentException || inner instanceof InvalidStoreUrlException) {
            return INVALID;
        }
        return inner instanceof StoreException ? STORE : INTERNAL;
    }

    private static @Nullable Throwable carried(Throwable fault) {
        boolean carries = fault instanceof ExecutionException
                || fault instanceof CompletionException
                || fault instanceof InvocationTargetException
                || fault instanceof UndeclaredThrowableException;
        return carries ? fault.getCause() : null;
    }
}
