package io.revtree.cli.demo;

import io.revtree.cli.command.Program;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.value.Arguments;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the commands of the demonstration, and prints each one with its output, as a terminal would show them. */
final class DemoShell {

    private static final long PROCESS_SECONDS_MAX = 120;
    private static final int SHOWN_LINES_MAX = 16;
    private static final int REFUSED = 1;

    private final Program program;
    private final Terminal terminal;
    private final Output out;
    private final String command;

    DemoShell(Program program, Output out, Path store) {
        Terminal terminal = program.terminal();
        Map<String, String> environment = new HashMap<>(terminal.environment());
        environment.put("REVTREE_STORE", "rocksdb:" + store);
        environment.put("REVTREE_SERVER", "");
        environment.put("REVTREE_KEY_FILE", "");
        this.program = program;
        this.terminal = terminal.with(terminal.out(), Map.copyOf(environment));
        this.out = out;
        this.command = terminal.command();
        out.line("$ export REVTREE_STORE=" + Arguments.quoted("rocksdb:" + store));
    }

    void say(String text) {
        out.line("");
        out.line("# " + text);
    }

    void result(String text) {
        out.line(text);
    }

    /** Runs a command in this process. */
    String run(String... args) {
        type(args);
        ByteArrayOutputStream results = new ByteArrayOutputStream();
        int code = program.run(terminal.with(results, terminal.environment()), args);
        return show(results.toString(StandardCharsets.UTF_8), code, 0);
    }

    /** Runs a command that the tree must refuse, and prints its error below its results. */
    void runRefused(String... args) {
        runWithStderr(REFUSED, args);
    }

    /** Runs a command that has notes for its user, and prints them below its results. */
    void runWithNotes(String... args) {
        runWithStderr(0, args);
    }

    private void runWithStderr(int expectedCode, String[] args) {
        type(args);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int code = program.run(new Terminal(terminal.in(), printed, printed, terminal.environment()), args);
        String unused = show(printed.toString(StandardCharsets.UTF_8), code, expectedCode);
    }

    /** Runs a command in a new process, which shares only the files with this one. */
    String runApart(String... args) {
        type(args);
        List<String> line = new ArrayList<>(java());
        line.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(terminal.environment());
        try {
            Process process = builder.start();
            try {
                process.getOutputStream().close();
                byte[] results = process.getInputStream().readAllBytes();
                if (!process.waitFor(PROCESS_SECONDS_MAX, TimeUnit.SECONDS)) {
                    throw new CommandFault("the new process did not end within " + PROCESS_SECONDS_MAX + " s");
                }
                return show(new String(results, StandardCharsets.UTF_8), process.exitValue(), 0);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new CommandFault("a new process cannot be started: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFault("interrupted", e);
        }
    }

    private void type(String[] args) {
        out.line("");
        out.line("$ " + Arguments.quoted(command) + " "
                + Stream.of(args).map(Arguments::quoted).collect(Collectors.joining(" ")));
        out.flush();
    }

    private String show(String results, int code, int expectedCode) {
        List<String> lines = results.lines().toList();
        lines.stream().limit(SHOWN_LINES_MAX).forEach(out::line);
        if (lines.size() > SHOWN_LINES_MAX) {
            out.line("… and " + (lines.size() - SHOWN_LINES_MAX) + " more lines");
        }
        out.flush();
        if (code != expectedCode) {
            throw new CommandFault("the demonstration stops because the last command ended with exit code " + code);
        }
        return results;
    }

    /** Returns the command line that starts this program again with the same JVM. */
    private List<String> java() {
        String classPath = System.getProperty("java.class.path", "");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> line = new ArrayList<>(List.of(java.toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        if (classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator)) {
            line.addAll(List.of("-jar", classPath));
        } else {
            line.addAll(List.of("-cp", classPath, program.mainClass().getName()));
        }
        return line;
    }
}
