package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.FaultKind;

/**
 * Thrown when an object in the store is missing, does not hash to its id, or does not have the form that the format
 * demands. Only what needs this object is unreadable. {@link ConfigRoot#verify} lists all damage.
 */
public final class CorruptObjectException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem which object is damaged, and how
     */
    public CorruptObjectException(String problem) {
        super(FaultKind.DAMAGED, null, problem);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param problem which object is damaged, and how
     * @param cause the exception that led to this one
     */
    public CorruptObjectException(String problem, Throwable cause) {
        super(FaultKind.DAMAGED, null, problem, cause);
    }

    /**
     * Creates the exception for the place in the tree that the damage makes unreadable.
     *
     * @param path the absolute path of the place
     * @param damage the damage found there
     */
    public CorruptObjectException(String path, CorruptObjectException damage) {
        super(FaultKind.DAMAGED, path, String.valueOf(damage.getMessage()), damage);
    }
}
