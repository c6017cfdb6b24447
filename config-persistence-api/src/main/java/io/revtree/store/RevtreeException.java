package io.revtree.store;

import org.jspecify.annotations.Nullable;

/**
 * Base class of the exceptions of a tree and of its store, for a caller that catches both. A {@code ConfigException} means that the
 * call changed nothing. A {@link StoreException} is a failure of the store, after which the outcome of a write may be unknown.
 */
public abstract class RevtreeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the problem and the remedy, without secrets
     */
    protected RevtreeException(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message the problem and the remedy, without secrets
     * @param cause the exception that led to this one, or null
     */
    protected RevtreeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
