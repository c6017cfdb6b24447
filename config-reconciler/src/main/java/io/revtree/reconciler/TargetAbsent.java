package io.revtree.reconciler;

/**
 * Thrown by a {@link Driver} that has not reached its device, and has changed nothing on it. The target stays due and is tried again after a
 * backoff, but no wave waits for it, and it counts for no halt and no brake. If an earlier call for the same state has reached the device,
 * this is an ordinary failure: that state may have cut it off.
 */
public final class TargetAbsent extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the reason, for the log
     */
    public TargetAbsent(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message the reason, for the log
     * @param cause the fault of the connection
     */
    public TargetAbsent(String message, Throwable cause) {
        super(message, cause);
    }
}
