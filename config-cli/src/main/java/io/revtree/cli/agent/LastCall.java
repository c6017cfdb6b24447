package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.workflow.call.AgentStatement;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's memory of its last call and of the file that this has left, which it states with each request. The agent works without a
 * folder for it, and then forgets both at its end. Not thread-safe.
 */
final class LastCall implements AutoCloseable {
    /** With a longer header, a proxy could refuse all further requests. */
    private static final int HEADER_CHARS_MAX = 2_000;

    private static final String PREFIX = "last-";
    private static final String NO_PROGRAM = "no program";

    private final String process = Long.toHexString(new SecureRandom().nextLong());
    private final boolean isOfPattern;
    private final boolean hasProgram;
    private final Consumer<String> log;
    private @Nullable Path file;
    private @Nullable FileChannel lock;
    private boolean isLasting;
    private AgentStatement name = AgentStatement.NONE;
    private String digest = "";
    private boolean hadProgram;

    LastCall(boolean isOfPattern, boolean hasProgram, Consumer<String> log) {
        this.hasProgram = hasProgram;
        this.hadProgram = hasProgram;
        this.isOfPattern = isOfPattern;
        this.log = log;
    }

    /**
     * Reads the memory from a folder, and keeps it there if that is possible.
     *
     * @param out stands for the path of {@code --out}. Agents of two trees can share all else
     * @param lasts whether the folder is known to last as long as the host
     */
    void keepIn(Path folder, String out, boolean lasts) {
        Path place = folder.resolve(PREFIX + out);
        try {
            Files.createDirectories(folder);
            lock = DurableFiles.lock(place);
            file = place;
            isLasting = lasts && !isOfPattern;
            if (Files.exists(place)) {
                String[] lines =
                        Files.readString(place, StandardCharsets.ISO_8859_1).split("\n", -1);
                name = AgentStatement.parse(lines[0]);
                digest = lines.length > 1 ? lines[1] : "";
                hadProgram = !List.of(lines).contains(NO_PROGRAM);
            }
            logOtherOptions(folder, place);
        } catch (IOException e) {
            warn(DurableFiles.describe(e));
        } catch (CommandFault e) {
            warn("another agent uses " + place);
        } catch (IllegalArgumentException e) {
            log.accept(place + " is damaged, and the next call replaces it");
        }
    }

    private void logOtherOptions(Path folder, Path own) throws IOException {
        if (hadProgram != hasProgram) {
            log.accept(
                    hasProgram
                            ? "the last call has run no program; revtree retry repeats it"
                            : "this start DROPS the program of the last call, so calls only write the file");
        }
        try (Stream<Path> all = Files.list(folder)) {
            if (all.map(Path::toFile)
                    .anyMatch(other -> other.getName().startsWith(PREFIX)
                            && other.lastModified() > own.toFile().lastModified())) {
                log.accept(
                        "this start DROPS, adds or changes the --out of the last call; an earlier file is not written any more");
            }
        }
    }

    /**
     * Returns the statement of an agent whose file has a digest, which is empty without a file.
     *
     * @param isForeign whether the file was there before any agent
     */
    AgentStatement statement(String present, boolean isForeign) {
        return new AgentStatement(
                name.number(),
                name.commit(),
                name.path(),
                isOfPattern ? "" : process,
                isLasting,
                name.number() == 0 ? isForeign : !present.equals(digest) || hadProgram != hasProgram);
    }

    /** Returns whether the last call has ended with another digest of the file. */
    boolean hasLeftOtherThan(String present) {
        return !digest.isEmpty() && !digest.equals(present);
    }

    /** Notes a call before it has any effect. */
    void begin(JsonObject call) {
        var next = new AgentStatement(
                call.get("number").getAsLong(),
                call.get("commit").getAsString(),
                isOfPattern ? call.get("path").getAsString() : "",
                "",
                false,
                false);
        name = next.header().length() > HEADER_CHARS_MAX ? AgentStatement.NONE : next;
        hadProgram = hasProgram;
        digest = "";
        save();
    }

    /** Notes the digest of the file after a program has ended, which may have rewritten it. */
    void left(String present) {
        if (!present.equals(digest)) {
            digest = present;
            save();
        }
    }

    private void save() {
        if (file == null) {
            return;
        }
        try {
            DurableFiles.write(file, name.header() + "\n" + digest + "\n" + (hadProgram ? "" : NO_PROGRAM));
        } catch (IOException e) {
            boolean unused = file.toFile().delete(); // an earlier call would look like a restored host
            warn(DurableFiles.describe(e));
        }
    }

    private void warn(String reason) {
        log.accept("the agent will not know its last call after a restart: " + reason
                + "; set STATE_DIRECTORY to a folder of its own");
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
