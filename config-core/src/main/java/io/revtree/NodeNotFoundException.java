package io.revtree;

/**
 * Thrown when there is no node at a path: the field is unknown, the key does not exist, or the index is out of range.
 */
public final class NodeNotFoundException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public NodeNotFoundException(String path, String problem) {
        super(FaultKind.NOT_FOUND, path, problem);
    }
}
