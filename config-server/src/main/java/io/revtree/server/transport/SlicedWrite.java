package io.revtree.server.transport;

import java.nio.ByteBuffer;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IteratingNestedCallback;

/**
 * Writes an array to a response in small slices, without blocking. The JDK copies all remaining bytes of a write to native
 * memory whenever the socket takes a few, so one large write to a slow client would take quadratic time.
 */
public final class SlicedWrite extends IteratingNestedCallback {

    static final int SLICE_BYTES = 1 << 15;

    private final Response response;
    private final byte[] bytes;
    private int from;

    private SlicedWrite(Response response, byte[] bytes, Callback written) {
        super(written);
        this.response = response;
        this.bytes = bytes;
    }

    /** Starts the write. The response stays open afterwards. */
    public static void start(Response response, byte[] bytes, Callback written) {
        new SlicedWrite(response, bytes, written).iterate();
    }

    @Override
    protected Action process() {
        if (from == bytes.length) {
            return Action.SUCCEEDED;
        }
        ByteBuffer slice = ByteBuffer.wrap(bytes, from, Math.min(SLICE_BYTES, bytes.length - from));
        from += slice.remaining();
        response.write(false, slice, this);
        return Action.SCHEDULED;
    }
}
