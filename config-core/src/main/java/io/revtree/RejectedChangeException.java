package io.revtree;

/** Thrown when a hook rejected a change. The cause is the hook's exception. */
public final class RejectedChangeException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public RejectedChangeException(String path, String problem) {
        super(FaultKind.REFUSED, path, problem);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     * @param cause the exception that led to this one
     */
    public RejectedChangeException(String path, String problem, Throwable cause) {
        super(FaultKind.REFUSED, path, problem, cause);
    }
}
