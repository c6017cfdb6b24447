package io.revtree;

/** Thrown for a malformed path or pattern: a bad escape, a missing leading slash, or a key of the wrong shape. */
public final class InvalidPathException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public InvalidPathException(String path, String problem) {
        super(FaultKind.INVALID, path, problem);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     * @param cause the exception that led to this one
     */
    public InvalidPathException(String path, String problem, Throwable cause) {
        super(FaultKind.INVALID, path, problem, cause);
    }
}
