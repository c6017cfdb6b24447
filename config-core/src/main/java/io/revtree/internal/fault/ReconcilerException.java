package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when a reconciler or a target does not exist, or when a request contradicts the records of a reconciler. */
public final class ReconcilerException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param kind {@link FaultKind#NOT_FOUND} or {@link FaultKind#CONFLICT}
     * @param problem what was wrong, and what would be right
     */
    public ReconcilerException(FaultKind kind, String problem) {
        super(kind, null, problem);
    }
}
