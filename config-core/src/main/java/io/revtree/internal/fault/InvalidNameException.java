package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/**
 * Thrown for a name that a branch or a tag cannot have: it is empty, too long, taken, looks like a commit's id, or has
 * a character that is not allowed.
 */
public final class InvalidNameException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public InvalidNameException(String problem) {
        super(FaultKind.INVALID, null, problem);
    }
}
