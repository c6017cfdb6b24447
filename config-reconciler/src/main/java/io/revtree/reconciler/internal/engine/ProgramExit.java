package io.revtree.reconciler.internal.engine;

/**
 * The end of a user's program, on this machine or at an agent.
 *
 * @param output the end of its stderr, or of its stdout if that is empty
 */
public record ProgramExit(int code, String output) {

    /** EX_DATAERR of sysexits.h. */
    private static final int PERMANENT = 65;

    public boolean isPermanentFailure() {
        return code == PERMANENT;
    }

    /** Returns the text of a failure, which can still have secrets. */
    public String error() {
        return "exit code " + code + (output.isEmpty() ? "" : ": " + output);
    }
}
