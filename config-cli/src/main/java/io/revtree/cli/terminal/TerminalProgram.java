package io.revtree.cli.terminal;

import io.revtree.Registration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starter of programs that take over the terminal, such as an editor. They are commands of a POSIX shell, because users
 * give them with options. Ctrl-C also reaches this process, which belongs to the same job. While such a program runs,
 * Ctrl-C is left to it.
 */
public final class TerminalProgram {

    private TerminalProgram() {}

    /** Prepares a command, in which {@code "$@"} stands for the arguments. */
    public static ProcessBuilder command(String command, String... arguments) {
        // The shell goes on after Ctrl-C too, and returns the exit code of the command.
        List<String> line = new ArrayList<>(List.of("sh", "-c", "trap : INT\n" + command, "sh"));
        line.addAll(List.of(arguments));
        return new ProcessBuilder(line);
    }

    public static Process start(ProcessBuilder builder) throws IOException {
        Registration leftToProgram = Signals.handle("INT", () -> {});
        try {
            Process process = builder.start();
            var _ = process.onExit().thenRun(leftToProgram::close);
            return process;
        } catch (IOException e) {
            leftToProgram.close();
            throw e;
        }
    }
}
