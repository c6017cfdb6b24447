package io.revtree.server;

import io.revtree.FaultKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Output stream for the body of a response. A short one is kept until it is whole, and then sent without a thread that
 * waits for the client. A long one, or one for which there is no memory, is sent while it is written; the
 * number of these is limited, as each needs a thread
 * for as long as its client reads. Used by one thread.
 */
final class ReplyStream extends OutputStream {

    /** Attribute of a request that writes. Its response is never refused, which would say that nothing was changed. */
    static final String OF_WRITE = ReplyStream.class.getName();

    private static final int SHORT_BYTES_MAX = 1 << 18;
    private static final int LONG_REPLIES_MAX = 50;

    private final Request request;
    private final Response response;
    private final Semaphore longReplies;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private @Nullable OutputStream out;
    private boolean hasPermit;

    /**
     * Creates a stream.
     *
     * @param longReplies from {@link #longReplies}, shared by all responses of a server
     */
    ReplyStream(Request request, Response response, Semaphore longReplies) {
        this.request = request;
        this.response = response;
        this.longReplies = longReplies;
    }

    /** Returns permits for long responses. */
    static Semaphore longReplies() {
        return new Semaphore(LONG_REPLIES_MAX);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /**
     * Adds content.
     *
     * @throws HttpFault if the response becomes long and there are too many others; nothing was sent
     */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (out == null && mayKeep(length)) {
            kept.write(bytes, offset, length);
            return;
        }
        if (out == null) {
            hasPermit = longReplies.tryAcquire();
            if (!hasPermit && request.getAttribute(OF_WRITE) == null) {
                throw new HttpFault(
                        503, FaultKind.TRY_AGAIN, "too many clients read long responses; try again, or read less");
            }
            out = Response.asBufferedOutputStream(request, response);
            kept.writeTo(out);
        }
        for (int done = 0; done < length; done += SlicedWrite.SLICE_BYTES) { // for the reason given there
            out.write(bytes, offset + done, Math.min(SlicedWrite.SLICE_BYTES, length - done));
        }
    }

    private boolean mayKeep(int length) {
        long size = (long) kept.size() + length;
        return size <= MemoryBudget.FREE_BYTES || (size <= SHORT_BYTES_MAX && MemoryBudget.tryHold(request, length));
    }

    /** Does nothing, as the stream itself knows best when to send. */
    @Override
    public void flush() {}

    /** Sends what is left, and ends the response. */
    void end(Callback callback) throws IOException {
        if (out == null) {
            response.write(true, ByteBuffer.wrap(kept.toByteArray()), callback);
        } else {
            out.close();
            callback.succeeded();
        }
    }

    /** Gives the permit for a long response back, also of one that has failed. */
    @Override
    public void close() {
        if (hasPermit) {
            longReplies.release();
        }
    }
}
