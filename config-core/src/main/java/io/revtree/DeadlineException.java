package io.revtree;

/** Thrown when a commit has no deadline, cannot get one, or was decided otherwise than a request asks. */
public final class DeadlineException extends ConfigException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param kind what {@link FaultKind#of} returns for it
     * @param problem what was wrong, and what to do
     */
    public DeadlineException(FaultKind kind, String problem) {
        super(kind, null, problem);
    }
}
