package io.revtree;

/** Thrown when a message, or the thing that a path names, has another type than the call needs. */
public final class TypeMismatchException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public TypeMismatchException(String path, String problem) {
        super(FaultKind.INVALID, path, problem);
    }
}
