package io.revtree;

/** Thrown when there is no branch, tag or commit of a name, or when several commits match the prefix of an id. */
public class RevisionNotFoundException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param problem what was wrong, and what would be right
     */
    public RevisionNotFoundException(String problem) {
        super(FaultKind.NOT_FOUND, null, problem);
    }

    RevisionNotFoundException(FaultKind kind, String problem) {
        super(kind, null, problem);
    }
}
