package io.revtree.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Stream to a pager, which shows long results one screen at a time. The pager is the command in PAGER, by default
 * {@code less}, and starts with the first result. Not thread-safe.
 */
public final class Pager extends OutputStream {

    /** Lets {@code less} end by itself after a short result, show colours, and leave the result on the screen. */
    private static final String LESS_OPTIONS = "FRX";

    private static final String DEFAULT = "command -v less >/dev/null || exec cat; exec less -" + LESS_OPTIONS;

    private final Terminal terminal;
    private @Nullable Process process;
    private @Nullable OutputStream out;

    public Pager(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (out == null) {
            out = start();
        }
        try {
            out.write(bytes, offset, length);
            out.flush();
        } catch (IOException e) {
            throw process == null ? e : new IOException("the pager closed the pipe", e);
        }
    }

    private OutputStream start() {
        String command = terminal.environment().get("PAGER");
        if (command != null && (command.isBlank() || command.equals("cat"))) {
            return terminal.out();
        }
        ProcessBuilder builder = TerminalProgram.command(
                        command == null ? DEFAULT : command + "\n[ $? -ne 127 ] || cat")
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        String own = terminal.environment().get("LESS");
        // In front, because the user's last option can be a text that goes on to the end.
        builder.environment().put("LESS", own == null ? LESS_OPTIONS : "-R " + own);
        try {
            Process started = TerminalProgram.start(builder);
            process = started;
            return started.getOutputStream();
        } catch (IOException e) {
            return terminal.out(); // There is no shell.
        }
    }

    /** Ends the results, and waits until the user leaves the pager. */
    @Override
    public void close() {
        if (process == null) {
            return;
        }
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The user has left the pager already.
        }
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
