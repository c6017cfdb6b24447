package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/**
 * Thrown when the store holds data that this program cannot read: a tree of a newer format, or something that is not a
 * tree.
 */
public final class UnreadableTreeException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public UnreadableTreeException(String problem) {
        super(FaultKind.STORE, null, problem);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param problem what was wrong, and what would be right
     * @param cause the exception that led to this one
     */
    public UnreadableTreeException(String problem, Throwable cause) {
        super(FaultKind.STORE, null, problem, cause);
    }
}
