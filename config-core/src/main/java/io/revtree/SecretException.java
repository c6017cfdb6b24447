package io.revtree;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a secret cannot be sealed or revealed, as with a missing key, a wrong one, or a key file that others can
 * read. The message never has a secret or a key.
 */
public final class SecretException extends ConfigException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param path the absolute path of the node; null if the problem has none
     * @param problem what was wrong, and what would be right
     */
    public SecretException(@Nullable String path, String problem) {
        super(FaultKind.INVALID, path, problem);
    }
}
