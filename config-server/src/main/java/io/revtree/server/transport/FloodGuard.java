package io.revtree.server.transport;

import java.time.Duration;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.io.WindowRateControl;

/**
 * Guard of one HTTP/2 connection against floods of frames that carry no request, such as PING and RST_STREAM.
 *
 * <p>Ordinary clients send these in proportion to the answers that they get: gRPC for Go pings after each, to measure
 * the bandwidth, and every watch ends with a reset. So the bytes that the server has sent are a credit that pays for such
 * frames, and only those beyond it are limited by their rate. Thread-safe.
 */
final class FloodGuard implements RateControl {

    /** More than the RST_STREAM or SETTINGS that a frame can make the server send, so that a flood earns no credit. */
    private static final int FRAME_PRICE_BYTES = 14;

    private static final int PING_ACK_BYTES = 17;

    /** Enough to end all streams at once: with a reset by each side, and a late update of the window. */
    private static final long CREDIT_BYTES_MAX = 3L * FRAME_PRICE_BYTES * Http2Settings.STREAMS_MAX;

    private static final int FRAMES_PER_SECOND_MAX = 128;

    /** The deadlines of all calls that wait for their turn can pass at once, before any has an answer. */
    private static final int RESETS_PER_SECOND_MAX = 2_500;

    private final EndPoint endPoint;
    private final RateControl frames = new WindowRateControl(FRAMES_PER_SECOND_MAX, Duration.ofSeconds(1));
    private final RateControl resets = new WindowRateControl(RESETS_PER_SECOND_MAX, Duration.ofSeconds(1));

    // Guarded by this.
    private long sentBytes;
    private long creditBytes;

    private FloodGuard(EndPoint endPoint) {
        this.endPoint = endPoint;
    }

    /** Makes the guard of each connection. */
    static final class Factory implements RateControl.Factory {

        @Override
        public RateControl newRateControl(EndPoint endPoint) {
            return new FloodGuard(endPoint);
        }
    }

    @Override
    public boolean onEvent(Object frame) {
        return pay(frame instanceof PingFrame ? FRAME_PRICE_BYTES + PING_ACK_BYTES : FRAME_PRICE_BYTES)
                || (frame instanceof ResetFrame ? resets : frames).onEvent(frame);
    }

    private synchronized boolean pay(int priceBytes) {
        long sent = endPoint.getConnection().getBytesOut();
        creditBytes = Math.min(creditBytes + sent - sentBytes, CREDIT_BYTES_MAX);
        sentBytes = sent;
        boolean isPaid = creditBytes >= priceBytes;
        creditBytes = isPaid ? creditBytes - priceBytes : 0;
        return isPaid;
    }
}
