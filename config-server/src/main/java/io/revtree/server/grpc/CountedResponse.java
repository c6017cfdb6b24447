package io.revtree.server.grpc;

import io.revtree.server.transport.SlicedWrite;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * A response that knows how many bytes of its messages still wait in memory. The servlet of grpc-java reports a call as
 * ready while it holds a megabyte for a client that does not read. Thread-safe, for one waiter at a time.
 */
final class CountedResponse extends Response.Wrapper {

    private final Consumer<Throwable> broken;

    // Guarded by this.
    private long unwritten;
    private boolean isEnded;
    private @Nullable CompletableFuture<Void> waiter;
    private CompletableFuture<Void> lastWrite = CompletableFuture.completedFuture(null);

    /** @param broken is told of a write that has failed */
    CountedResponse(Request request, Response response, Consumer<Throwable> broken) {
        super(request, response);
        this.broken = broken;
    }

    /** Counts a message that is handed to grpc-java. */
    synchronized void queue(int messageBytes) {
        unwritten += ReceivedMessage.PREFIX_BYTES + messageBytes;
    }

    synchronized long unwritten() {
        return unwritten;
    }

    /** Returns a future that is complete when all messages have been written, or the response has ended. */
    synchronized CompletableFuture<Void> written() {
        if (unwritten <= 0 || isEnded) {
            return CompletableFuture.completedFuture(null);
        }
        waiter = new CompletableFuture<>();
        return waiter;
    }

    @Override
    public void write(boolean isLast, @Nullable ByteBuffer content, Callback callback) {
        int bytes = content == null ? 0 : content.remaining();
        Callback counting = Callback.from(callback, Callback.from(() -> count(bytes, false), broken));
        // Jetty takes one write at a time, and the library may still flush when a shared message begins.
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> before;
        synchronized (this) {
            before = lastWrite;
            lastWrite = own;
        }
        var _ = before.thenRun(() -> super.write(isLast, content, Callback.from(() -> own.complete(null), counting)));
    }

    /** Writes a message without a copy of it, past grpc-java. All earlier ones must have been {@link #written}. */
    void writeShared(byte[] message, Callback sent) {
        queue(message.length);
        ByteBuffer prefix = ByteBuffer.allocate(ReceivedMessage.PREFIX_BYTES).putInt(1, message.length);
        write(false, prefix, Callback.from(() -> SlicedWrite.start(this, message, sent), sent::failed));
    }

    /** Notes that nothing more will be written. */
    void end() {
        count(0, true);
    }

    private void count(int bytes, boolean isEnd) {
        CompletableFuture<Void> done = null;
        synchronized (this) {
            unwritten -= bytes;
            isEnded |= isEnd;
            if (unwritten <= 0 || isEnded) {
                done = waiter;
                waiter = null;
            }
        }
        if (done != null) {
            done.complete(null);
        }
    }
}
