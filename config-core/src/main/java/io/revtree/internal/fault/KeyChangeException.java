package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when an update would change the key of a child. Remove the child and add it under its new key. */
public final class KeyChangeException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public KeyChangeException(String path, String problem) {
        super(FaultKind.INVALID, path, problem);
    }
}
