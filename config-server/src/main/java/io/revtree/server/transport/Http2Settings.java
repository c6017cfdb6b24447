package io.revtree.server.transport;

import org.eclipse.jetty.http2.server.AbstractHTTP2ServerConnectionFactory;

/** Settings of HTTP/2, with and without TLS. Those of Jetty suit browsers, but not gRPC channels. */
public final class Http2Settings {

    /**
     * More than the server has watches and other requests together. A gRPC channel holds back calls beyond this number
     * without an error, whereas the server refuses them with a reason.
     */
    static final int STREAMS_MAX = 12_000;

    private static final int STREAM_WINDOW_BYTES = 1 << 18;

    /** Room for many streams, so that the bodies which wait for memory do not hold up the others of their connection. */
    private static final int CONNECTION_WINDOW_BYTES = 128 * STREAM_WINDOW_BYTES;

    private Http2Settings() {}

    public static <F extends AbstractHTTP2ServerConnectionFactory> F apply(F factory) {
        factory.setMaxConcurrentStreams(STREAMS_MAX);
        factory.setInitialStreamRecvWindow(STREAM_WINDOW_BYTES);
        factory.setInitialSessionRecvWindow(CONNECTION_WINDOW_BYTES);
        factory.setRateControlFactory(new FloodGuard.Factory());
        return factory;
    }
}
