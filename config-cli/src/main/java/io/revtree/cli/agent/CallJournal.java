package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The private files with which an agent falls back, also after a crash: the last acknowledged call, the open call, and the progress of
 * that one. Not thread-safe.
 *
 * <p>A successful call is acknowledged by any answer of Revtree to its report, even a refusal. The way back thus leads to the newest
 * state that is known to reach a server, which an older one may no longer do.
 */
final class CallJournal implements AutoCloseable {
    /**
     * The state of an open call whose program has ended.
     *
     * @param report the report to send
     * @param deadline the time at which the agent falls back
     * @param isFallingBack whether the way back has begun and has not succeeded yet
     */
    record Progress(JsonObject report, Instant deadline, boolean isFallingBack) {}

    private static final String ACKNOWLEDGED = "acknowledged.json";
    private static final String OPEN = "open.json";
    private static final String PROGRESS = "progress.json";

    private final Path acknowledged;
    private final Path open;
    private final Path progress;
    private final FileChannel lock;

    CallJournal(Path folder) throws IOException {
        Files.createDirectories(folder);
        acknowledged = folder.resolve(ACKNOWLEDGED);
        open = folder.resolve(OPEN);
        progress = folder.resolve(PROGRESS);
        lock = DurableFiles.lock(acknowledged);
    }

    /** Returns the files of a journal that exist in a folder. */
    static List<String> filesIn(Path folder) {
        return Stream.of(ACKNOWLEDGED, OPEN, PROGRESS)
                .map(folder::resolve)
                .filter(Files::exists)
                .map(Path::toString)
                .toList();
    }

    boolean hasAcknowledged() {
        return Files.exists(acknowledged);
    }

    /** Records a call before its program runs. */
    void begin(JsonObject call) throws IOException {
        end();
        DurableFiles.write(open, call.toString());
    }

    @Nullable
    JsonObject openCall() throws IOException {
        return Files.exists(open) ? read(open) : null;
    }

    void save(Progress state) throws IOException {
        JsonObject json = new JsonObject();
        json.add("report", state.report());
        json.addProperty("deadline", state.deadline().toEpochMilli());
        json.addProperty("falling_back", state.isFallingBack());
        DurableFiles.write(progress, json.toString());
    }

    @Nullable
    Progress progress() throws IOException {
        if (!Files.exists(progress)) {
            return null;
        }
        JsonObject json = read(progress);
        return new Progress(
                json.getAsJsonObject("report"),
                Instant.ofEpochMilli(json.get("deadline").getAsLong()),
                json.get("falling_back").getAsBoolean());
    }

    /** Makes the open call the way back of later ones. After a removal, there is none. */
    void acknowledge(boolean isRemoval) throws IOException {
        if (isRemoval) {
            DurableFiles.delete(acknowledged);
        } else {
            DurableFiles.move(open, acknowledged);
        }
    }

    void end() throws IOException {
        DurableFiles.delete(open);
        DurableFiles.delete(progress);
    }

    /** Returns the call that undoes another one. */
    JsonObject wayBack(JsonObject call) throws IOException {
        JsonObject back = read(acknowledged);
        back.add("number", call.get("number"));
        back.add("timeout", call.get("timeout"));
        back.add("applied", back.get("wanted"));
        back.add("tried", call.get("wanted"));
        back.addProperty("certain", false);
        return back;
    }

    private static JsonObject read(Path file) throws IOException {
        return DurableFiles.readJson(file, "delete its folder, and the agent fetches its state again");
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
