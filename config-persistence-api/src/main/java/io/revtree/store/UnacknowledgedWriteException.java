package io.revtree.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a write lacks an acknowledgement that the store's options demand, such as that of a replica. Reading does not decide this
 * outcome: the write may be visible, and still be lost in a failover.
 */
public class UnacknowledgedWriteException extends UnknownOutcomeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the store, the problem and the remedy, without secrets
     * @param cause the exception that led to this one, or null
     */
    public UnacknowledgedWriteException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
