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
 * A shell process that kills one run of a {@link UserProgram} if this JVM dies or freezes. Another instance then takes the reconciler over,
 * and a surviving run could overwrite what that instance applies. Not thread-safe.
 *
 * <p>The shell waits for the first of three events:
 *
 * <ul>
 *   <li>a line on its stdin, from {@link #close}: it exits and kills nothing;
 *   <li>the end of its stdin, because the JVM has died: it kills the run;
 *   <li>the time-out, because the JVM is frozen: it kills the run.
 * </ul>
 */
final class Watchdog implements AutoCloseable {

    private static final Path SHELL = Path.of("/bin/sh");

    /** The delay after the time-out, in which a working JVM kills and reports the run itself. A successor waits at least five seconds. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    /**
     * The first half of the script, whose arguments are the process id of the run and the seconds to wait. A timer and a reader of stdin
     * run in the background, and the first to end kills the other. The script exits here only if the reader got a line.
     */
    private static final String WAIT = """
            trap '' INT HUP
            run=$1
            exec 3<&0
            sleep "$2" & timer=$!
            { read -r line <&3; dismissed=$?; kill "$timer"; exit "$dismissed"; } & reader=$!
            wait "$timer" && kill "$reader"
            wait "$reader" && exit
            """;

    /**
     * The second half, which kills the descendants of the run, the orphans in its session, and its process group. Each process is stopped
     * first, so that it cannot start a child meanwhile. In {@code /proc/PID/stat}, the session is the fourth field after the name.
     */
    private static final String KILL = """
            kill_tree() {
                kill -s STOP "$1"
                for child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do kill_tree "$child"; done
                kill -s KILL "$1"
            }
            kill -s STOP -- "-$run"
            kill_tree "$run"
            for file in /proc/[0-9]*/stat; do
                read -r stat <"$file" && set -- ${stat##*) } && [ "$4" = "$run" ] && kill_tree "${stat%% *}"
            done
            kill -s KILL -- "-$run"
            """;

    /** Null on a system without a shell, where nothing watches the run. */
    private final @Nullable Process shell;

    /**
     * Starts the shell for a run that has just started.
     *
     * @param launcher the {@code setsid} command, so that a signal to the JVM's process group spares the shell; empty if there is none
     */
    Watchdog(List<String> launcher, Process run, Duration timeout, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of(SHELL.toString(), "-c", WAIT + KILL, "call-watchdog"));
        command.addAll(List.of(
                Long.toString(run.pid()), Long.toString(timeout.plus(MARGIN).toSeconds())));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        this.shell = Files.isExecutable(SHELL) ? builder.start() : null;
    }

    /** Tells the shell to exit without killing anything. */
    @Override
    public void close() {
        if (shell != null) {
            try (OutputStream stdin = shell.getOutputStream()) {
                stdin.write('\n');
            } catch (IOException e) {
                // The shell has already exited after the time-out.
            }
        }
    }
}
