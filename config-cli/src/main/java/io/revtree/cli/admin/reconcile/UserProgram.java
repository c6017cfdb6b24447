package io.revtree.cli.admin.reconcile;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.request.TimeText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A program of the user with its arguments, which runs without a shell and gets its input on stdin. Thread-safe.
 *
 * <p>Input and output may have plain secrets, so they go through pipes, never through temporary files.
 */
public final class UserProgram {

    private static final String DEFAULT_PATH = "/usr/local/bin:/usr/bin:/bin";
    private static final Pattern INTERPRETER = Pattern.compile("#![ \t]*([^ \t\n\0]+)");
    private static final int CHECKSUMS = 1_009;
    private static final int FIRST_LINE_BYTES_MAX = 256;
    private static final long PAUSE_MILLIS_MAX = 50;

    /** The exit codes above this one are those of a signal. */
    private static final int SIGNALS = 128;

    /** The exit code of timeout(1). */
    private static final int TIMED_OUT = 124;

    private final List<String> command = new ArrayList<>();
    private final List<String> launcher;
    private final Map<String, String> environment;
    private final Duration timeout;

    /**
     * Finds a program.
     *
     * @param words its name or path, and its arguments
     * @param environment all variables that it gets
     * @param timeout the time after which the caller interrupts a run, and the {@link Watchdog} ends it otherwise
     * @throws CommandFault if it cannot be started
     */
    public UserProgram(List<String> words, Map<String, String> environment, Duration timeout) {
        this.timeout = timeout;
        this.environment = Map.copyOf(environment);
        // A session of its own marks the orphans of a run, and keeps Ctrl-C from ending it before its grace.
        Path setsid = onPath("setsid");
        this.launcher = setsid == null ? List.of() : List.of(setsid.toString());
        command.addAll(launcher);
        command.add(startable(words.get(0)).toString());
        command.addAll(words.subList(1, words.size()));
    }

    /** Returns the name of the program with a checksum of its arguments, which is too short to reveal a secret among them. */
    String outline() {
        List<String> arguments = command.subList(launcher.size() + 1, command.size());
        return Path.of(command.get(launcher.size())).getFileName() + " "
                + Math.floorMod(arguments.hashCode(), CHECKSUMS);
    }

    private Path startable(String name) {
        boolean isPath = name.contains("/") || name.contains(File.separator);
        Path file = isPath ? Path.of(name).toAbsolutePath() : onPath(name);
        if (file == null) {
            throw refusal(
                    name,
                    Files.isRegularFile(Path.of(name))
                            ? "it is not on the PATH; write ./" + name
                            : "it is not on the PATH; no shell is used, so give each argument as a word of its own");
        }
        if (!Files.isRegularFile(file)) {
            throw refusal(name, Files.exists(file) ? "it is not a file" : "there is no such file" + base(name));
        }
        if (!Files.isExecutable(file)) {
            throw refusal(name, "it is not executable; chmod +x makes it so");
        }
        String interpreter = interpreter(file);
        if (interpreter != null && !isProgram(Path.of(interpreter))) {
            throw refusal(
                    name,
                    interpreter.endsWith("\r")
                            ? "its first line ends with a carriage return; save it with the line ends of Unix"
                            : "its first line names the interpreter " + interpreter + ", which is not a program here");
        }
        return file;
    }

    /** Returns the words that name the folder in which a relative path starts; none for an absolute path. */
    private static String base(String name) {
        return Path.of(name).isAbsolute()
                ? ""
                : " in the current folder, " + Path.of("").toAbsolutePath();
    }

    private static CommandFault refusal(String name, String reason) {
        return new CommandFault("'" + name + "' cannot be started: " + reason);
    }

    /** Returns the interpreter of a script; null for other programs. */
    private static @Nullable String interpreter(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Matcher line = INTERPRETER.matcher(new String(in.readNBytes(FIRST_LINE_BYTES_MAX), StandardCharsets.UTF_8));
            return line.lookingAt() ? line.group(1) : null;
        } catch (IOException e) {
            return null; // A binary can be executable without being readable.
        }
    }

    private @Nullable Path onPath(String name) {
        return Stream.of(environment.getOrDefault("PATH", DEFAULT_PATH).split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name).toAbsolutePath())
                .filter(UserProgram::isProgram)
                .findFirst()
                .orElse(null);
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /**
     * Runs the program until it ends. The processes that it leaves behind then go on.
     *
     * @throws InterruptedException if the thread is interrupted; the program and its {@link ProcessFamily} have then ended
     */
    ProgramExit run(String input) throws IOException, InterruptedException {
        return run(input, note -> {});
    }

    /** Does the same, and passes on the program's {@link NoteLines}, also the last ones before a kill. */
    ProgramExit run(String input, Consumer<@Nullable String> notes) throws IOException, InterruptedException {
        return run(input, Long.MAX_VALUE, notes);
    }

    @SuppressWarnings("try") // the watchdog only needs closing
    private ProgramExit run(String input, long limitNanos, Consumer<@Nullable String> notes)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(environment);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Process process = builder.start();
        OutputTail stdout = new OutputTail(process.getInputStream(), new NoteLines(notes)::add);
        // The program gets its input only once it is watched.
        try (Watchdog _ = new Watchdog(launcher, process, timeout, environment)) {
            feed(process, input);
            return await(process, stdout, limitNanos);
        } catch (Throwable e) {
            ProcessFamily.kill(process.toHandle());
            try {
                boolean _ = stdout.read();
            } catch (IOException unread) {
                notes.accept(null); // an earlier note must not pass for the last
            }
            throw e;
        }
    }

    /** Runs the program, and kills it at the time-out, for a caller that no reconciler interrupts. */
    public ProgramExit runUntilTimeout(String input) throws IOException, InterruptedException {
        return run(input, timeout.toNanos(), note -> {});
    }

    /** Writes stdin in a thread of its own, which blocks for as long as the program does not read. */
    private static void feed(Process process, String input) {
        Thread writer = new Thread(
                () -> {
                    try (OutputStream stdin = process.getOutputStream()) {
                        stdin.write(input.getBytes(StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        // A program need not read its input; its exit code decides.
                    }
                },
                "revtree-stdin-" + process.pid());
        writer.setDaemon(true);
        writer.start();
    }

    private ProgramExit await(Process process, OutputTail stdout, long limitNanos)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        // The JDK closes both pipes when the process ends.
        OutputTail stderr = new OutputTail(process.getErrorStream(), output -> {});
        long pauseMillis = 1;
        for (boolean hasEnded = false; !hasEnded; ) {
            hasEnded = process.waitFor(pauseMillis, TimeUnit.MILLISECONDS);
            if (!hasEnded && System.nanoTime() - began > limitNanos) {
                ProcessFamily.kill(process.toHandle());
                return new ProgramExit(TIMED_OUT, "the command was killed at its time-out of " + TimeText.of(timeout));
            }
            boolean hasOut = stdout.read();
            boolean hasErr = stderr.read();
            pauseMillis = hasOut || hasErr ? 1 : Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        }
        int code = process.exitValue();
        String errors = stderr.lines(code > SIGNALS);
        return new ProgramExit(code, errors.isEmpty() ? stdout.lines(code > SIGNALS) : errors);
    }
}
