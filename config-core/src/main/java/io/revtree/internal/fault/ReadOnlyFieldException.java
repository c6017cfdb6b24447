package io.revtree.internal.fault;

import io.revtree.ConfigEditor;
import io.revtree.ConfigException;
import io.revtree.FaultKind;

/** Thrown when a {@link ConfigEditor#strict strict} edit would change a READ_ONLY field of an existing node. */
public final class ReadOnlyFieldException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public ReadOnlyFieldException(String path, String problem) {
        super(FaultKind.REFUSED, path, problem);
    }
}
