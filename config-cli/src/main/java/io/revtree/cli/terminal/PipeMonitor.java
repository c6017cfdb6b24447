package io.revtree.cli.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Monitor that notices when the reader of stdout ends, although nothing is written. The system tells that only to
 * {@code poll}, which Java cannot call for stdout. GNU {@code tail -f} calls it, and ends by SIGPIPE when its stdout has
 * no reader; so the monitor is a {@code tail} that shares stdout and has nothing to print. Without that program, the
 * monitor notices nothing.
 */
public final class PipeMonitor implements AutoCloseable {

    private static final Path STDOUT = Path.of("/proc/self/fd/1");

    /** The exit code of a process that SIGPIPE has ended. */
    private static final int BROKEN_PIPE = 128 + 13;

    private final @Nullable Process tail = startTail();

    /** Calls an action in another thread once nobody reads stdout any more. Does nothing if stdout is not a pipe. */
    public void onReaderGone(Runnable action) {
        if (tail != null) {
            var _ = tail.onExit().thenAccept(ended -> {
                if (ended.exitValue() == BROKEN_PIPE) {
                    action.run();
                }
            });
        }
    }

    private static @Nullable Process startTail() {
        try {
            if (!Files.readSymbolicLink(STDOUT).toString().startsWith("pipe:")) {
                return null;
            }
            // With --pid it does not keep the pipe open if this process is killed.
            return new ProcessBuilder(
                            "tail", "-f", "--pid=" + ProcessHandle.current().pid(), "/dev/null")
                    .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException | UnsupportedOperationException e) {
            return null;
        }
    }

    @Override
    public void close() {
        if (tail != null) {
            tail.destroy();
        }
    }
}
