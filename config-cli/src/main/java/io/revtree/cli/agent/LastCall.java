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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An agent's memory of its last call and of the file that this has left, which it states with each request. The agent works without a
 * folder for it, and then forgets both at its end. Not thread-safe.
 */
final class LastCall implements AutoCloseable {
    /** With a longer header, a proxy could refuse all further requests. */
    private static final int HEADER_CHARS_MAX = 2_000;

    private final String process = Long.toHexString(new SecureRandom().nextLong());
    private final boolean isOfPattern;
    private final Consumer<String> log;
    private @Nullable Path file;
    private @Nullable FileChannel lock;
    private boolean isLasting;
    private AgentStatement name = AgentStatement.NONE;
    private String digest = "";

    LastCall(boolean isOfPattern, Consumer<String> log) {
        this.isOfPattern = isOfPattern;
        this.log = log;
    }

    /**
     * Reads the memory from a file, and keeps it there if that is possible.
     *
     * @param lasts whether the file is known to last as long as the host
     */
    void keepIn(Path place, boolean lasts) {
        try {
            Files.createDirectories(place.resolveSibling(""));
            lock = DurableFiles.lock(place);
            file = place;
            isLasting = lasts && !isOfPattern;
            if (Files.exists(place)) {
                String[] lines =
                        Files.readString(place, StandardCharsets.ISO_8859_1).split("\n", -1);
                name = AgentStatement.parse(lines[0]);
                digest = lines.length > 1 ? lines[1] : "";
            }
        } catch (IOException e) {
            warn(DurableFiles.describe(e));
        } catch (CommandFault e) {
            warn("another agent uses " + place);
        } catch (IllegalArgumentException e) {
            log.accept(place + " is damaged, and the next call replaces it");
        }
    }

    /** Returns the statement of an agent whose file has a digest, which is empty without a file. */
    AgentStatement statement(String present) {
        return new AgentStatement(
                name.number(),
                name.commit(),
                name.path(),
                isOfPattern ? "" : process,
                isLasting,
                name.number() != 0 && !present.equals(digest));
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
            DurableFiles.write(file, name.header() + "\n" + digest + "\n");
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
