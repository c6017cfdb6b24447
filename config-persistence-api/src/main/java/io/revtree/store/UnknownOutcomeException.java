package io.revtree.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a write was sent but its answer was lost. The write may have happened completely, partly (for several
 * blobs) or not at all, and may still happen. To find out, read. Do not repeat a compare-and-set after this exception
 * if you take {@code false} to mean that someone else has won.
 *
 * @see UnacknowledgedWriteException
 */
public class UnknownOutcomeException extends StoreException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the store, the problem and the remedy, without secrets
     */
    public UnknownOutcomeException(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message the store, the problem and the remedy, without secrets
     * @param cause the exception that led to this one, or null
     */
    public UnknownOutcomeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
