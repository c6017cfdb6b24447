package io.revtree.server.transport;

import io.revtree.server.transport.Refusal.Reason;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Body of a request, received without a thread that waits for the client. Its size is limited, and so is its time. A long
 * one is read on only when the {@link MemoryBudget} has room for all of it.
 */
public final class RequestBody implements Runnable {

    /** Number of bytes by which a body may lag behind the lowest data rate, since a client can be slow for a moment. */
    private static final int LATE_BYTES_MAX = 3_000;

    /** Length up to which a body needs no room of its own. */
    private static final int SHORT_BYTES_MAX = 64 << 10;

    /** Memory for the objects of a request that waits for its client. */
    private static final int WAITING_BYTES = 4 << 10;

    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Request request;
    private final BodyLimit limit;
    private final MemoryBudget.Share memory;
    private final Consumer<RequestBody> received;
    private long began = System.nanoTime();
    private byte[] bytes = new byte[0];
    private int size;

    /** The chunk that was read and waits for room. */
    private Content.@Nullable Chunk unkept;

    /** The length that the body has room for; negative as long as it has none. */
    private int room = -1;

    private boolean holdsWaitingBytes;
    private @Nullable Refusal fault;

    private RequestBody(Request request, BodyLimit limit, MemoryBudget.Share memory, Consumer<RequestBody> received) {
        this.request = request;
        this.limit = limit;
        this.memory = memory;
        this.received = received;
    }

    /** Receives a body, and hands it over in this or another thread, also if it has failed. */
    public static void receive(
            Request request, BodyLimit limit, MemoryBudget.Share memory, Consumer<RequestBody> received) {
        new RequestBody(request, limit, memory, received).run();
    }

    /** Takes what has arrived; the server calls this again when there is more. */
    @Override
    public void run() {
        if (request.getLength() > limit.bytesMax()) {
            fault = limit.tooLarge();
        }
        boolean isWhole = false;
        while (fault == null && !isWhole) {
            Content.Chunk chunk = unkept == null ? request.read() : unkept;
            unkept = null;
            if (chunk == null) {
                awaitClient();
                return;
            }
            fault = faultOf(chunk);
            if (fault == null && !tryKeep(chunk)) {
                unkept = chunk;
                awaitRoom();
                return;
            }
            isWhole = chunk.isLast();
            chunk.release();
        }
        end();
    }

    private void awaitClient() {
        holdsWaitingBytes = holdsWaitingBytes || (room < 0 && memory.tryHold(WAITING_BYTES));
        if (holdsWaitingBytes || room >= 0) {
            request.demand(this);
        } else {
            awaitRoom();
        }
    }

    private void awaitRoom() {
        long asked = System.nanoTime();
        int length = expectedLength();
        Runnable granted = () -> {
            room = length;
            began += System.nanoTime() - asked; // the client is not to blame for this time
            run();
        };
        memory.awaitRoom(length + (long) WAITING_BYTES, granted, refusal -> {
            fault = refusal;
            if (unkept != null) {
                unkept.release();
            }
            end();
        });
    }

    /** Returns the length that the client has announced, or else the greatest one. */
    private int expectedLength() {
        long length = request.getLength();
        if (length < 0) {
            ByteBuffer beginning =
                    size > 0 || unkept == null ? ByteBuffer.wrap(bytes, 0, size) : unkept.getByteBuffer();
            length = limit.form().length().applyAsLong(beginning);
        }
        return (int) (length < 0 ? limit.bytesMax() : Math.min(length, limit.bytesMax()));
    }

    private @Nullable Refusal faultOf(Content.Chunk chunk) {
        if (Content.Chunk.isFailure(chunk)) {
            Throwable failure = chunk.getFailure();
            return failure instanceof TimeoutException
                    ? tooSlow()
                    : new Refusal(Reason.MALFORMED, "the body ended early: " + failure.getMessage(), failure);
        }
        long length = (long) size + chunk.remaining();
        if (length > limit.bytesMax()) {
            return limit.tooLarge();
        }
        if (room >= 0 && length > room) {
            return new Refusal(Reason.MALFORMED, "the " + limit.form().noun() + " is longer than it has announced");
        }
        double dueBytes = limit.bytesPerSecondMin() * ((System.nanoTime() - began) / NANOS_PER_SECOND);
        return !chunk.isLast() && length + LATE_BYTES_MAX < dueBytes ? tooSlow() : null;
    }

    /** Appends a chunk; returns false if that needs room which the body does not have yet. */
    private boolean tryKeep(Content.Chunk chunk) {
        int length = size + chunk.remaining();
        if (length > bytes.length) {
            int capacity = room >= 0 ? room : Math.max(length, Math.min(2 * bytes.length, SHORT_BYTES_MAX));
            if (room < 0 && (capacity > SHORT_BYTES_MAX || !memory.tryHold(capacity - bytes.length))) {
                return false;
            }
            bytes = Arrays.copyOf(bytes, capacity);
        }
        size += chunk.get(bytes, size, chunk.remaining());
        return true;
    }

    private void end() {
        size = fault == null ? size : 0;
        bytes = size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
        memory.unhold(holdsWaitingBytes ? WAITING_BYTES : 0);
        memory.shrinkRoom(size);
        received.accept(this);
    }

    /**
     * Returns the content, which the caller must not change.
     *
     * @throws Refusal if the body is too large, too slow or not whole, or there was no room for it in time
     */
    public byte[] bytes() {
        if (fault != null) {
            throw fault;
        }
        return bytes;
    }

    private static Refusal tooSlow() {
        return new Refusal(Reason.TOO_SLOW, "the body arrives too slowly; send the request again");
    }
}
