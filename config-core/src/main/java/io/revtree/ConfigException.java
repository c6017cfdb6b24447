package io.revtree;

import io.revtree.store.RevtreeException;
import org.jspecify.annotations.Nullable;

/**
 * Base class of the exceptions by which a tree refuses a call, which then has changed nothing. The message says on one line where and
 * what the problem is, and what to do. <b>Failures of the store are not among them</b>, nor is {@link UnknownCommitException}; catch
 * {@link RevtreeException} for all.
 */
public abstract class ConfigException extends RevtreeException {

    private static final long serialVersionUID = 1L;

    private final @Nullable String path;

    /**
     * Creates an exception with the message {@code path: problem}.
     *
     * @param path the absolute path, or null if the problem has none
     * @param problem what was wrong, and what would be right
     */
    protected ConfigException(@Nullable String path, String problem) {
        super(path == null ? problem : path + ": " + problem);
        this.path = path;
    }

    /**
     * Creates an exception with the message {@code path: problem} and a cause.
     *
     * @param path the absolute path, or null if the problem has none
     * @param problem what was wrong, and what would be right
     * @param cause the exception that led to this one
     */
    protected ConfigException(@Nullable String path, String problem, Throwable cause) {
        super(path == null ? problem : path + ": " + problem, cause);
        this.path = path;
    }

    /**
     * Returns the path of the problem.
     *
     * @return the absolute path, or null if the problem has none
     */
    public @Nullable String path() {
        return path;
    }
}
