package io.revtree.cli.admin.reconcile;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A shell beside one run of a program, which kills the run if this process cannot: when it has died, and so closed the shell's stdin, or
 * when it is frozen beyond the time-out. Otherwise the run could overwrite what a successor has applied. Not thread-safe.
 */
final class Watchdog implements AutoCloseable {

    private static final Path SHELL = Path.of("/bin/sh");

    /** Lets this process enforce and report a time-out itself. A successor waits at least five seconds longer than the time-out. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /** Its arguments are the id of the process and the seconds. A line on stdin dismisses it. */
    private static final String SCRIPT = """
            trap '' INT HUP
            run=$1
            exec 3<&0
            sleep "$2" & timer=$!
            { read -r line <&3; dismissed=$?; kill "$timer"; exit "$dismissed"; } & reader=$!
            wait "$timer" && kill "$reader"
            wait "$reader" && exit

            end() {
                kill -s STOP "$1"
                for child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do end "$child"; done
                kill -s KILL "$1"
            }
            kill -s STOP -- "-$run"
            end "$run"
            for file in /proc/[0-9]*/stat; do
                read -r stat <"$file" && set -- ${stat##*) } && [ "$4" = "$run" ] && end "${stat%% *}"
            done
            kill -s KILL -- "-$run"
            """;

    private final @Nullable Process shell;

    /**
     * Begins to watch, unless the system has no shell.
     *
     * @param launcher the words that start a program in a session of its own, which a signal to this process's group does not reach
     */
    Watchdog(List<String> launcher, Process run, Duration timeout, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(SHELL.toString(), "-c", SCRIPT, "call-watchdog"));
        command.addAll(List.of(
                Long.toString(run.pid()), Long.toString(timeout.plus(MARGIN).toSeconds())));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        this.shell = Files.isExecutable(SHELL) ? builder.start() : null;
    }

    /** Dismisses the shell, which kills nothing then. */
    @Override
    public void close() {
        if (shell != null) {
            try (OutputStream stdin = shell.getOutputStream()) {
                stdin.write('\n');
            } catch (IOException e) {
                // It has ended at the time-out.
            }
        }
    }
}
