package io.revtree;

/** Thrown when a commit existed but was pruned. Its sequence number or time tells it from one that never existed. */
public final class PrunedRevisionException extends RevisionNotFoundException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was pruned, and what still exists
     */
    public PrunedRevisionException(String problem) {
        super(FaultKind.GONE, problem);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param problem what was pruned, and what still exists
     * @param cause the missing object that was found
     */
    public PrunedRevisionException(String problem, Throwable cause) {
        super(FaultKind.GONE, problem);
        initCause(cause);
    }
}
