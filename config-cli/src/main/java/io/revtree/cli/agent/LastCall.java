package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.workflow.reconciler.call.AgentStatement;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An agent's memory of its last call and of the file that this has left, which it states with each request. It is kept in the state
 * folder, which may outlast the file, and beside the file, where a start from another environment finds it. Not thread-safe.
 */
final class LastCall implements AutoCloseable {
    /** With a longer header, a proxy could refuse all further requests. */
    private static final int HEADER_CHARS_MAX = 2_000;

    private static final String PREFIX = "last-";

    private final String process = Long.toHexString(new SecureRandom().nextLong());
    private final String target;
    private final boolean isOfPattern;
    private final int effects;
    private final String program;
    private final Consumer<String> log;
    private final List<Supplier<Path>> places = new ArrayList<>();
    private @Nullable FileChannel lock;
    private boolean isLasting;
    private AgentStatement name = AgentStatement.NONE;
    private String digest = "";
    private String lastProgram;
    private boolean isForeign;

    /**
     * @param target the reconciler and the path
     * @param effects as in {@link AgentStatement#effects}
     * @param program stands for the program and its arguments
     */
    LastCall(String target, boolean isOfPattern, int effects, String program, Consumer<String> log) {
        this.target = target;
        this.effects = effects;
        this.program = program;
        this.lastProgram = program;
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
            places.add(() -> place);
            isLasting = lasts && !isOfPattern;
            read(place);
            logOtherFile(folder, place);
        } catch (IOException e) {
            warn(DurableFiles.describe(e));
        } catch (CommandFault e) {
            warn("another agent uses " + place);
        }
    }

    /** Does the same beside the file. That copy wins, since every agent of the file writes it. */
    void keepBeside(WantedFile file) throws IOException {
        places.add(file::memory);
        isForeign = file.isForeign();
        read(file.memory());
    }

    private void read(Path place) throws IOException {
        if (!Files.exists(place)) {
            return;
        }
        String[] lines = new String(Files.readAllBytes(place), StandardCharsets.UTF_8).split("\n", 4);
        try {
            name = AgentStatement.parse(lines[0]);
        } catch (IllegalArgumentException e) {
            log.accept(place + " is damaged, and the next call replaces it");
            return;
        }
        digest = lines.length > 1 ? lines[1] : "";
        lastProgram = lines.length > 2 ? lines[2] : program;
        if (lines.length > 3 && !lines[3].equals(target)) {
            log.accept("the file was last written for ANOTHER TARGET, " + lines[3]
                    + "; if that is a mistake, stop this agent before its first call");
            name = AgentStatement.NONE;
            isForeign = true;
        }
    }

    private void logOtherFile(Path folder, Path own) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            if (all.map(Path::toFile)
                    .anyMatch(other -> other.getName().startsWith(PREFIX)
                            && other.lastModified() > own.toFile().lastModified())) {
                log.accept("--out has CHANGED since the last call; any earlier file is no longer written");
            }
        }
    }

    /** Returns the statement of an agent whose file has a digest, which is empty without a file. */
    AgentStatement statement(String present) {
        boolean hasOtherFile = digest.isEmpty() ? !present.isEmpty() : hasLeftOtherThan(present);
        return new AgentStatement(
                name.number(),
                name.commit(),
                name.path(),
                isOfPattern ? "" : process,
                isLasting,
                isUnknown() ? isForeign : (hasOtherFile || (!isOfPattern && !lastProgram.equals(program))),
                isOfPattern ? 0 : effects);
    }

    boolean isUnknown() {
        return name.number() == 0;
    }

    /** Returns whether the last call has ended with another digest of the file. A first chgrp only extends the digest, and is no change. */
    boolean hasLeftOtherThan(String present) {
        return !digest.isEmpty() && !present.startsWith(digest);
    }

    /** Notes a call before it has any effect. */
    void begin(JsonObject call) {
        var next = new AgentStatement(
                call.get("number").getAsLong(),
                call.get("commit").getAsString(),
                isOfPattern ? call.get("path").getAsString() : "",
                "",
                false,
                false,
                0);
        name = next.header().length() > HEADER_CHARS_MAX ? AgentStatement.NONE : next;
        lastProgram = program;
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
        places.forEach(place -> save(place.get()));
    }

    private void save(Path file) {
        try {
            DurableFiles.write(file, name.header() + "\n" + digest + "\n" + lastProgram + "\n" + target);
        } catch (IOException e) {
            boolean _ = file.toFile().delete(); // an earlier call would look like a restored host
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
