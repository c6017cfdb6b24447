package io.revtree.store.redis;

import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Iterator over the ids of a tree's blobs, which reads them with one SCAN command after the other.
 *
 * <p>The cursor of a SCAN is only valid in the server process that returned it. If another one answers, after a restart
 * or a failover, the scan begins again there, and returns some ids a second time. A scan can also miss keys that a
 * Cluster has begun to move to another node, so each request asks whether the server still serves the slot.
 */
final class RedisBlobScan extends Spliterators.AbstractSpliterator<BlobId> {

    private static final String KEYS_PER_COMMAND = "1000";
    private static final String START = "0";

    private final MasterClient master;
    private final RedisKeys keys;
    private final byte[] pattern;
    private final Deque<BlobId> found = new ArrayDeque<>();
    private @Nullable String process;
    private byte[] cursor = Command.utf8(START);
    private boolean complete;

    RedisBlobScan(MasterClient master, RedisKeys keys) {
        super(Long.MAX_VALUE, Spliterator.NONNULL);
        this.master = master;
        this.keys = keys;
        pattern = keys.blobPattern();
    }

    @Override
    public boolean tryAdvance(Consumer<? super BlobId> action) {
        while (found.isEmpty() && !complete) {
            readMore();
        }
        master.checkOpen();
        BlobId next = found.poll();
        if (next == null) {
            return false;
        }
        action.accept(next);
        return true;
    }

    private void readMore() {
        List<@Nullable Object> replies = master.read(List.of(
                Command.of("INFO", "server"),
                Command.of(
                        "SCAN",
                        cursor,
                        Command.utf8("MATCH"),
                        pattern,
                        Command.utf8("COUNT"),
                        Command.utf8(KEYS_PER_COMMAND)),
                Command.of("EXISTS", keys.unused()))); // a node that has given up the slot refuses this
        String answering = processIn(Command.text(replies.get(0)));
        if (process != null && !process.equals(answering)) {
            process = null;
            cursor = Command.utf8(START);
            return;
        }
        process = answering;
        List<?> page = (List<?>) Objects.requireNonNull(replies.get(1));
        cursor = (byte[]) page.get(0);
        for (Object key : (List<?>) page.get(1)) {
            BlobId id = keys.parseBlob((byte[]) key);
            if (id != null) {
                found.add(id);
            }
        }
        complete = Command.text(cursor).equals(START);
    }

    /** Returns the line of the server's information that identifies its process. */
    private static String processIn(String info) {
        return info.lines()
                .filter(line -> line.startsWith("run_id:"))
                .findFirst()
                .orElse("");
    }
}
