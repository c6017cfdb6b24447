package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.internal.engine.ProgramExit;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The work of one call on this machine: the file, if there is one, and then the program. Not thread-safe. */
record LocalDriver(@Nullable WantedFile file, Runner program) {
    /** EX_IOERR of sysexits.h. */
    private static final int IO_ERROR = 74;

    /** A program that is killed at its time-out. */
    @FunctionalInterface
    interface Runner {
        ProgramExit run(String input, Duration timeout) throws IOException, InterruptedException;
    }

    static ProgramExit failure(Throwable fault) {
        return new ProgramExit(IO_ERROR, "the agent could not make the call: " + fault);
    }

    boolean hasLostFile() {
        return file != null && file.isLost();
    }

    /** Undoes the file of a call in which the agent was killed. */
    void recover() throws IOException {
        if (file != null) {
            file.restore();
        }
    }

    /** Makes a call. The file of a way back stays even after a failure, since the one before it has cut the line. */
    ProgramExit apply(JsonObject call, boolean isWayBack) throws InterruptedException {
        try {
            if (file == null || call.get("removed").getAsBoolean()) {
                return run(call);
            }
            if (isWayBack) {
                file.dropBackup();
            } else {
                file.backUp();
            }
            try {
                file.write(call.get("wanted"));
                ProgramExit exit = run(call);
                if (exit.code() == 0) {
                    file.dropBackup();
                }
                return exit;
            } finally {
                file.restore();
            }
        } catch (IOException | CommandFault | OutOfMemoryError e) {
            return failure(e);
        }
    }

    private ProgramExit run(JsonObject call) throws IOException, InterruptedException {
        JsonObject input = new JsonObject();
        call.asMap().forEach(input::add);
        input.remove("rollback");
        Duration timeout = Duration.ofSeconds(input.remove("timeout").getAsLong());
        return program.run(input + "\n", timeout);
    }
}
