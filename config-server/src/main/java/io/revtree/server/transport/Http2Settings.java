package io.revtree.server.transport;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.server.AbstractHTTP2ServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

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

    static <F extends AbstractHTTP2ServerConnectionFactory> F apply(F factory) {
        factory.setMaxConcurrentStreams(STREAMS_MAX);
        factory.setInitialStreamRecvWindow(STREAM_WINDOW_BYTES);
        factory.setInitialSessionRecvWindow(CONNECTION_WINDOW_BYTES);
        factory.setRateControlFactory(new FloodGuard.Factory());
        return factory;
    }

    /**
     * Returns HTTP/2 without TLS, except for the HTTP client of the JDK. That one offers {@code Upgrade: h2c} by default, but now and
     * then garbles a large answer that follows the upgrade. Other clients may insist on upgrading, as some of gRPC do.
     */
    public static HTTP2CServerConnectionFactory withoutTls(HttpConfiguration http) {
        return apply(new HTTP2CServerConnectionFactory(http) {
            @Override
            public @Nullable Connection upgradeConnection(
                    Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable response) {
                String agent = request.getHttpFields().get(HttpHeader.USER_AGENT);
                if (agent != null && agent.startsWith("Java-http-client/")) {
                    return null; // the request is answered in HTTP/1.1
                }
                return super.upgradeConnection(connector, endPoint, request, response);
            }
        });
    }
}
