package io.revtree;

import io.revtree.store.RevtreeException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a tree refuses a call, which then has changed nothing. The message says on one line where and what the problem is, and what
 * to do, and {@link FaultKind#of} classifies it. The cases that programs handle have subclasses.
 * <b>Failures of the store are not among them</b>, nor is {@link UnknownCommitException}; catch
 * {@link RevtreeException} for all.
 */
public class ConfigException extends RevtreeException {

    private static final long serialVersionUID = 1L;

    private final FaultKind kind;
    private final @Nullable String path;

    /**
     * Creates an exception with the message {@code path: problem}.
     *
     * @param kind the kind of the fault
     * @param path the absolute path, or null if the problem has none
     * @param problem what was wrong, and what would be right
     */
    public ConfigException(FaultKind kind, @Nullable String path, String problem) {
        super(path == null ? problem : path + ": " + problem);
        this.kind = kind;
        this.path = path;
    }

    /**
     * Creates an exception with the message {@code path: problem} and a cause.
     *
     * @param kind the kind of the fault
     * @param path the absolute path, or null if the problem has none
     * @param problem what was wrong, and what would be right
     * @param cause the exception that led to this one
     */
    protected ConfigException(FaultKind kind, @Nullable String path, String problem, Throwable cause) {
        super(path == null ? problem : path + ": " + problem, cause);
        this.kind = kind;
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

    final FaultKind kind() {
        return kind;
    }
}
