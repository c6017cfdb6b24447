package io.revtree;

import org.jspecify.annotations.Nullable;

/** Thrown when a folder of files does not fit its patterns, cannot be merged for want of a base, or is not known. */
public final class FolderException extends ConfigException {
    private static final long serialVersionUID = 1L;

    private final FaultKind kind;

    /**
     * Creates the exception.
     *
     * @param kind what {@link FaultKind#of} returns for it
     * @param path the place in the tree; null for none
     * @param problem what was wrong, and what to do
     */
    public FolderException(FaultKind kind, @Nullable String path, String problem) {
        super(path, problem);
        this.kind = kind;
    }

    FaultKind kind() {
        return kind;
    }
}
