package io.revtree.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a store could not do what was asked. The message names the store, the problem and the remedy, and never
 * contains a secret. There are subclasses for the cases in which a caller can react. This class itself means that
 * neither repeating the call nor reading again will help: a wrong URL, a refused password, a damaged database, a closed
 * store.
 */
public class StoreException extends RevtreeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the store, the problem and the remedy, without secrets
     */
    public StoreException(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message the store, the problem and the remedy, without secrets
     * @param cause the exception that led to this one, or null
     */
    public StoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
