package io.revtree.cli.terminal;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The streams and environment variables that a command uses.
 *
 * @param in stdin
 * @param out stdout, for results alone
 * @param err stderr, for errors, notes and progress
 * @param environment the environment variables
 * @param progressInterval the time between two lines of progress from a long command
 * @param interactive whether stdout is a terminal
 */
public record Terminal(
        InputStream in,
        OutputStream out,
        OutputStream err,
        Map<String, String> environment,
        Duration progressInterval,
        boolean interactive) {

    private static final Path STDOUT = Path.of("/proc/self/fd/1");
    private static final Path STDERR = Path.of("/proc/self/fd/2");
    private static final Pattern DEVICE = Pattern.compile(".*/(pts/\\d+|tty\\w*|console)");

    public Terminal(InputStream in, OutputStream out, OutputStream err, Map<String, String> environment) {
        this(in, out, err, environment, Duration.ofSeconds(2), false);
    }

    /** Returns the terminal of this process. */
    public static Terminal ofProcess() {
        return new Terminal(
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                System.getenv(),
                Duration.ofSeconds(2),
                isTerminal(STDOUT));
    }

    /** Prints one line on stderr. */
    public void errorLine(String line) {
        Output lines = new Output(err).forPeople();
        lines.line(line);
        lines.flush();
    }

    /** Prints one line on stderr, unless that is closed. The work of the caller matters more than the line. */
    public void errorLineIfOpen(String line) {
        try {
            errorLine(line);
        } catch (Output.NotWrittenException | Output.ReaderGoneException e) {
            // Nobody is there to be told.
        }
    }

    /** Returns whether somebody can answer a question. Some CI systems give their jobs a terminal, at which nobody does. */
    public boolean canAsk() {
        return interactive && variable("CI") == null;
    }

    /**
     * Asks before a step that cannot be undone. Without a terminal it only warns, so that scripts go on.
     *
     * @param warning the harm that the step does, and how to avoid it
     * @param question such as {@code Drop them?}
     * @return whether to take the step
     */
    public boolean askOrWarn(String warning, String question) {
        String line = "revtree: warning: " + warning;
        try (Keyboard keyboard = canAsk() ? Keyboard.of(this, true) : null) {
            if (keyboard == null) {
                errorLineIfOpen(line);
                return true;
            }
            keyboard.show(line);
            return keyboard.agrees(question);
        }
    }

    /** Returns whether the command has the process to itself, with its signals and its controlling terminal. */
    @SuppressWarnings("ReferenceEquality") // a command inside another program has other streams
    public boolean isOfProcess() {
        return in == System.in;
    }

    /** Returns the value of a variable; null if it is unset or empty. */
    public @Nullable String variable(String name) {
        String value = environment.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** Returns the command by which the user has started this program. */
    public String command() {
        return environment.getOrDefault("REVTREE_COMMAND", "revtree");
    }

    /** Returns the folder for temporary files. */
    public Path temporaryFolder() {
        return Path.of(environment.getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));
    }

    /** Returns whether a person reads the results: stdout is a terminal that can do more than print lines. */
    public boolean hasReader() {
        return interactive
                && environment.getOrDefault("CI", "").isEmpty()
                && !environment.getOrDefault("TERM", "dumb").equals("dumb");
    }

    /** Returns whether stderr is a terminal, as it is in {@code id=$(revtree import FILE)}. */
    public boolean showsErrors() {
        return isOfProcess() ? isTerminal(STDERR) : interactive;
    }

    private static boolean isTerminal(Path stream) {
        try {
            // Linux tells this for each stream, and in a tenth of the time that the JDK needs for a Console.
            return DEVICE.matcher(Files.readSymbolicLink(stream).toString()).matches();
        } catch (IOException | UnsupportedOperationException e) {
            return isConsoleTerminal();
        }
    }

    @SuppressWarnings("SystemConsoleNull") // whether it can be null depends on the console that the JVM has chosen
    private static boolean isConsoleTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
