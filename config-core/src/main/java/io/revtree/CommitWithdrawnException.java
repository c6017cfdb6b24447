package io.revtree;

/**
 * Thrown when a commit was withdrawn before it was sent to the store, because its thread was interrupted or its time
 * was up. Nothing was committed. The thread's interrupt status stays set.
 */
public final class CommitWithdrawnException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public CommitWithdrawnException(String problem) {
        super(FaultKind.TRY_AGAIN, null, problem);
    }
}
