package io.revtree.cli.terminal;

/** Ends a command with exit code 1 and its message on stderr, which names the problem and the remedy. */
public final class CommandFault extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public CommandFault(String message) {
        super(message);
    }

    public CommandFault(String message, Throwable cause) {
        super(message, cause);
    }
}
