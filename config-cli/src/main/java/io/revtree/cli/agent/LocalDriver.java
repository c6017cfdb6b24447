package io.revtree.cli.agent;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.reconciler.internal.engine.ProgramExit;
import io.revtree.service.agent.FileHints;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.List;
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

    /**
     * The end of a call.
     *
     * @param needsReload whether the program has failed with a new file, and has yet to learn that the old one is back
     */
    record Outcome(ProgramExit exit, boolean needsReload) {}

    static ProgramExit failure(Throwable fault) {
        String reason = fault instanceof FileSystemException e
                ? DurableFiles.describe(e)
                : fault instanceof CommandFault ? fault.getMessage() : fault.toString();
        return new ProgramExit(IO_ERROR, "the agent could not make the call: " + reason);
    }

    /** Returns the digest of the file; empty without {@code --out}. */
    String digest() {
        return file == null ? "" : file.digest();
    }

    void noteAccess() {
        if (file != null) {
            file.noteAccess();
        }
    }

    boolean hasLostFile() {
        return file != null && file.isLost();
    }

    /** Makes a call. The file of a way back stays even after a failure, since the one before it has cut the line. */
    Outcome apply(JsonObject call, boolean isWayBack) throws InterruptedException {
        try {
            if (file == null || call.get("removed").getAsBoolean()) {
                return new Outcome(run(call), false);
            }
            file.followLinks();
            if (isWayBack) {
                file.dropBackup();
            } else {
                file.backUp(call);
            }
            ProgramExit exit;

            try {
                file.write(call);

                exit = run(call);
                if (exit.code() == 0) {
                    file.dropBackup();
                    file.checkLinks();
                }
            } finally {
                file.restore();
            }
            return new Outcome(exit, exit.code() != 0 && !file.isLost());
        } catch (IOException | CommandFault | OutOfMemoryError e) {
            return new Outcome(failure(e), false);
        }
    }

    /** Runs the program for the restored file. Without an applied state, {@code wanted} stays, since null means a removal. */
    ProgramExit reload(JsonObject failed) throws InterruptedException {
        JsonObject back = new JsonObject();
        failed.asMap().forEach(back::add);
        JsonElement applied = failed.get("applied");
        if (applied != null && !applied.isJsonNull()) {
            back.add("wanted", applied);
        }
        back.add("tried", failed.get("wanted"));
        back.addProperty("certain", false);
        try {
            return run(back);
        } catch (IOException | CommandFault | OutOfMemoryError e) {
            return failure(e);
        }
    }

    private ProgramExit run(JsonObject call) throws IOException, InterruptedException {
        JsonObject input = new JsonObject();
        call.asMap().forEach(input::add);
        List.of("rollback", FileHints.YAML, FileHints.RESPELLED).forEach(input::remove);
        Duration timeout = Duration.ofSeconds(input.remove("timeout").getAsLong());
        return program.run(input + "\n", timeout);
    }
}
