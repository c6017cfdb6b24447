package io.revtree.internal.fault;

import io.revtree.ConfigException;
import io.revtree.FaultKind;
import org.jspecify.annotations.Nullable;

/** Thrown when a folder of files does not fit its patterns, cannot be merged for want of a base, or is not known. */
public final class FolderException extends ConfigException {

    private static final long serialVersionUID = 1L;

    public FolderException(FaultKind kind, @Nullable String path, String problem) {
        super(kind, path, problem);
    }
}
