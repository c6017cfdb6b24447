package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown for a schema with faults. The message lists each fault with its field. */
public final class InvalidSchemaException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public InvalidSchemaException(String problem) {
        super(FaultKind.INVALID, null, problem);
    }
}
