package io.revtree;

/**
 * Thrown when other writers won every attempt of an operation. Nothing was changed, and the operation can be tried
 * again.
 */
public final class ContentionException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public ContentionException(String problem) {
        super(FaultKind.TRY_AGAIN, null, problem);
    }
}
