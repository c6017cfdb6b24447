package io.revtree;

/**
 * Thrown when a proxy cannot be opened because another one excludes it: an exclusive proxy of the node is open, or an
 * exclusive one was requested while there are others.
 */
public final class ExclusiveProxyException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the problem
     * @param problem what was wrong, and what would be right
     */
    public ExclusiveProxyException(String path, String problem) {
        super(FaultKind.CONFLICT, path, problem);
    }
}
