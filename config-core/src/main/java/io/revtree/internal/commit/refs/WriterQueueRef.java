package io.revtree.internal.commit.refs;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.revtree.internal.tree.object.Envelope;
import io.revtree.refs.RefProtos;
import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Value of the ref in which the writers of a contended branch queue for their turns. To every other reader of refs,
 * it is a pending head that has expired and names no existing commit: it is not a branch,
 * keeps nothing, and a collection deletes it. Its identity as a head never changes, so listings of refs agree while the
 * queue moves.
 *
 * @param writers the queue; the first writer has the turn
 * @param written objects that the last turn added to the branch, its last commit first; a hint for reading ahead
 */
public record WriterQueueRef(List<Writer> writers, List<BlobId> written) {

    /** The queue of a branch that has no such ref. */
    public static final WriterQueueRef EMPTY = new WriterQueueRef(List.of(), List.of());

    private static final String PREFIX = HeadRef.PREFIX + ".writers-";
    private static final int NAME_DIGITS = 32;
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + "[0-9a-f]{" + NAME_DIGITS + "}");
    private static final ByteString NO_COMMIT = ByteString.copyFrom(new byte[BlobId.BYTES]);
    private static final long EXPIRED = 1;

    /**
     * One place in the queue.
     *
     * @param id a random number, new for each turn
     * @param limitMillis how long the turn may last before others end it
     */
    public record Writer(long id, int limitMillis) {}

    /** Returns the name of the ref for a branch. It has a hash, because the name of the branch may be as long as any. */
    public static String name(String branch) {
        byte[] hash = Envelope.newDigest().digest(branch.getBytes(StandardCharsets.UTF_8));
        return PREFIX + HexFormat.of().formatHex(hash, 0, NAME_DIGITS / 2);
    }

    /** Returns whether a ref has a name that is reserved for queues. */
    static boolean isReserved(String ref) {
        return ref.startsWith(PREFIX) && NAME.matcher(ref).matches();
    }

    /** Returns whether a ref is a queue, and not a branch to which an earlier release gave a reserved name. */
    public static boolean isQueue(String ref, byte @Nullable [] value) {
        return isReserved(ref) && parse(value) != null;
    }

    /**
     * Decodes the value of the ref.
     *
     * @param value null if there is no ref
     * @return null if the value is not that of a queue, and so must be left alone
     */
    public static @Nullable WriterQueueRef parse(byte @Nullable [] value) {
        if (value == null) {
            return EMPTY;
        }
        RefProtos.WriterQueue queue;
        try {
            queue = RefProtos.WriterQueue.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
        if (queue.getPendingUntil() != EXPIRED) {
            return null;
        }
        byte[] ids = queue.getWritten().toByteArray();
        List<BlobId> written = new ArrayList<>();
        for (int at = 0; at + BlobId.BYTES <= ids.length; at += BlobId.BYTES) {
            written.add(BlobId.of(ids, at));
        }
        return new WriterQueueRef(
                queue.getWritersList().stream()
                        .map(writer -> new Writer(writer.getId(), writer.getLimitMillis()))
                        .toList(),
                written);
    }

    /** Encodes the value of the ref; null for an empty queue, which has no ref. */
    public byte @Nullable [] value() {
        if (writers.isEmpty()) {
            return null;
        }
        RefProtos.WriterQueue.Builder queue = RefProtos.WriterQueue.newBuilder()
                .setCommit(NO_COMMIT)
                .setPendingUntil(EXPIRED)
                .setWritten(ByteString.copyFrom(
                        written.stream().map(RefValues::bytes).toList()));
        writers.forEach(writer -> queue.addWritersBuilder().setId(writer.id()).setLimitMillis(writer.limitMillis()));
        return queue.build().toByteArray();
    }

    /** Returns the position of a writer, 0 for the one that has the turn; -1 if it is not in the queue. */
    public int positionOf(long id) {
        return writers.stream().map(Writer::id).toList().indexOf(id);
    }

    /** Returns the queue with a writer at its end, unless the writer is in it already. */
    public WriterQueueRef with(Writer last) {
        if (positionOf(last.id()) >= 0) {
            return this;
        }
        List<Writer> longer = new ArrayList<>(writers);
        longer.add(last);
        return new WriterQueueRef(longer, written);
    }

    /**
     * Returns the queue without a writer.
     *
     * @param objects what the writer wrote, for the case that it has the turn
     */
    public WriterQueueRef without(long id, List<BlobId> objects) {
        return new WriterQueueRef(
                writers.stream().filter(writer -> writer.id() != id).toList(), positionOf(id) == 0 ? objects : written);
    }
}
