package io.revtree.service.text;

/** Thrown when a file, a folder or a text of the user cannot be used. The message names it, the problem and the remedy. */
public final class InputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InputException(String message) {
        super(message);
    }

    public InputException(String message, Throwable cause) {
        super(message, cause);
    }
}
