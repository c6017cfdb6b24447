package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when a path names a node or a single child where a container, or a child of one, is needed. */
public final class NotAContainerException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public NotAContainerException(String path, String problem) {
        super(FaultKind.INVALID, path, problem);
    }
}
