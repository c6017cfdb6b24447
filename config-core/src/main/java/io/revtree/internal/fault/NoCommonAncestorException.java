package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when two revisions cannot be merged because they have no common ancestor, or none that still exists. */
public final class NoCommonAncestorException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public NoCommonAncestorException(String problem) {
        super(FaultKind.CONFLICT, null, problem);
    }
}
