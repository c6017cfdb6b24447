package io.revtree.cli.terminal;

/** Ends a command with exit code 2, because its arguments are wrong. */
public final class UsageFault extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UsageFault(String message) {
        super(message);
    }
}
