package io.revtree.reconciler;

/** Thrown by a {@link Driver} when a device refuses a state. The target then waits for a change or for a retry by an operator. */
public final class PermanentFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the reason, which the status shows
     */
    public PermanentFailure(String message) {
        super(message);
    }

    /**
     * Creates the exception with a cause.
     *
     * @param message the reason, which the status shows
     * @param cause the fault of the device
     */
    public PermanentFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
