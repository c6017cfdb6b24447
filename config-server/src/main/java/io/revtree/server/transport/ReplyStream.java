package io.revtree.server.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Output stream for the body of a response. A short one is kept until it is whole, and then sent without a thread that
 * waits for the client. A long one is sent while it is written. Used by one thread.
 */
public final class ReplyStream extends OutputStream {

    private final Request request;
    private final Response response;
    private final ReplyRoom room;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private @Nullable OutputStream out;

    /** @param room is closed with the stream */
    public ReplyStream(Request request, Response response, ReplyRoom room) {
        this.request = request;
        this.response = response;
        this.room = room;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /**
     * Adds content.
     *
     * @throws Refusal if the response becomes long and there are too many others; nothing was sent
     */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        room.add(length);
        if (!room.isLong()) {
            kept.write(bytes, offset, length);
            return;
        }
        if (out == null) {
            out = Response.asBufferedOutputStream(request, response);
            kept.writeTo(out);
        }
        for (int done = 0; done < length; done += SlicedWrite.SLICE_BYTES) { // for the reason given there
            out.write(bytes, offset + done, Math.min(SlicedWrite.SLICE_BYTES, length - done));
        }
    }

    /** Does nothing, as the stream itself knows best when to send. */
    @Override
    public void flush() {}

    /** Sends what is left, and ends the response. */
    public void end(Callback callback) throws IOException {
        if (out == null) {
            response.write(true, ByteBuffer.wrap(kept.toByteArray()), callback);
        } else {
            out.close();
            callback.succeeded();
        }
    }

    @Override
    public void close() {
        room.close();
    }
}
