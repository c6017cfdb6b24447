package io.revtree;

/** Thrown when the store holds no tree. Create one, or open the store with an initial message. */
public final class NoTreeException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public NoTreeException(String problem) {
        super(FaultKind.NOT_FOUND, null, problem);
    }
}
