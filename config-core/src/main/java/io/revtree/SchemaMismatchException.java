package io.revtree;

/**
 * Thrown when the schema of the stored tree and that of the program contradict each other. The message lists every
 * difference.
 */
public final class SchemaMismatchException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public SchemaMismatchException(String problem) {
        super(FaultKind.INVALID, null, problem);
    }
}
