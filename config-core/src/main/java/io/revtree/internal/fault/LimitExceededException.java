package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when a value, a key or a result is too large. The message has the limit and an alternative. */
public final class LimitExceededException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public LimitExceededException(String path, String problem) {
        super(FaultKind.TOO_LARGE, path, problem);
    }
}
