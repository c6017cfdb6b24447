package io.revtree;

/** Thrown when a child with this key exists already, or a message contains two children with the same key. */
public final class DuplicateKeyException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public DuplicateKeyException(String path, String problem) {
        super(FaultKind.EXISTS, path, problem);
    }
}
