package io.revtree.cli.terminal;

import io.revtree.service.text.Text;
import java.io.IOException;
import java.io.InputStream;

/** Reader of one secret from stdin. On a terminal, it asks for one line and does not echo it. */
public final class SecretInput {

    private static final String IS_TERMINAL = "test -t 0";

    /** The trap restores the echo also after Ctrl-C. The JDK's Console is of no use: it needs stdout to be a terminal too. */
    private static final String ASK = """
            saved=$(stty -g) || exit 1
            trap 'stty "$saved"; echo >&2' EXIT
            trap 'exit 1' INT TERM HUP
            stty -echo && printf %s "$1" >&2 && IFS= read -r line && printf %s "$line"
            """;

    private SecretInput() {}

    /**
     * Returns the bytes of stdin, or of the line that the user types without its end.
     *
     * @param prompt the question on a terminal
     * @throws CommandFault if there are more bytes than {@code bytesMax}
     */
    public static byte[] read(Terminal terminal, String prompt, int bytesMax) {
        try {
            byte[] bytes = isTerminal(terminal)
                    ? ask(prompt, bytesMax + 1)
                    : terminal.in().readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new CommandFault("stdin has more than " + bytesMax + " bytes; seal a smaller value");
            }
            return bytes;
        } catch (IOException e) {
            throw new CommandFault("stdin cannot be read: " + Text.reason(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("no value was entered", e);
        }
    }

    private static boolean isTerminal(Terminal terminal) throws InterruptedException {
        try {
            return terminal.isOfProcess() && shell(IS_TERMINAL, "").start().waitFor() == 0;
        } catch (IOException e) {
            return false; // There is no shell.
        }
    }

    private static byte[] ask(String prompt, int bytesMax) throws IOException, InterruptedException {
        Process process = shell(ASK, prompt).start();
        byte[] line;
        try (InputStream typed = process.getInputStream()) {
            line = typed.readNBytes(bytesMax);
        }
        if (process.waitFor() != 0) {
            throw new CommandFault("no value was entered");
        }
        return line;
    }

    private static ProcessBuilder shell(String script, String argument) {
        return new ProcessBuilder("sh", "-c", script, "sh", argument)
                .redirectInput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
