package io.revtree.server;

import io.revtree.server.transport.FirstRequestTimeout;
import io.revtree.server.transport.Http2Settings;
import io.revtree.server.transport.PortTls;
import io.revtree.store.InvalidStoreUrlException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.Nullable;

/**
 * The port at which a server listens, with its protocols and limits.
 *
 * @param port 0 for any free one
 */
record ServerPort(String address, int port, @Nullable PortTls tls, boolean isBehindProxy) {
    static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(30);

    /** Connections that wait to be accepted. With Java's 50, clients that come back at once lose seconds. */
    private static final int ACCEPT_QUEUE_MAX = 1_024;

    /** Room for a key of the greatest length, with all its characters escaped. */
    private static final int HEADER_BYTES_MAX = 1 << 15;

    /** Request that a proxy received over TLS. Cookies in the response are for TLS alone. */
    private static final class RequestOverTls extends Request.Wrapper {

        RequestOverTls(Request request) {
            super(request);
        }

        @Override
        public boolean isSecure() {
            return true;
        }
    }

    /** Configures a new connector, and adds it to its server. */
    void add(ServerConnector connector, long firstRequestMillis, long stopIdleMillis) throws IOException {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        // Paths are taken as they were sent, and Revtree's own rules decide what is valid.
        http.setUriCompliance(UriCompliance.UNSAFE);
        http.setHeaderCacheSize(0); // it would take 100 KB for each connection with a second request
        http.setRequestHeaderSize(HEADER_BYTES_MAX);
        http.setMaxResponseHeaderSize(HEADER_BYTES_MAX);
        if (isBehindProxy) {
            http.addCustomizer((request, headers) -> new RequestOverTls(request));
        }
        connector.setConnectionFactories(protocols(http));
        connector.setHost(address);
        connector.setPort(port);
        connector.setAcceptQueueSize(ACCEPT_QUEUE_MAX);
        connector.setIdleTimeout(IDLE_MILLIS);
        connector.setShutdownIdleTimeout(stopIdleMillis);
        connector.addEventListener(new FirstRequestTimeout(connector.getScheduler(), firstRequestMillis));
        connector.getServer().addConnector(connector);
    }

    private List<ConnectionFactory> protocols(HttpConfiguration http) throws IOException {
        if (tls == null) {
            return List.of(new HttpConnectionFactory(http), Http2Settings.withoutTls(http));
        }
        try {
            return tls.protocols(http);
        } catch (InvalidStoreUrlException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    void start(Server jetty) throws IOException {
        try {
            jetty.start();
        } catch (IOException e) {
            // Jetty's own message only repeats the address.
            String reason = e.getCause() instanceof BindException cause ? cause.getMessage() : e.getMessage();
            throw new IOException("cannot listen at " + address + " port " + port + ": " + reason, e);
        } catch (Exception e) {
            throw new IllegalStateException("the server did not start: " + e.getMessage(), e);
        }
    }

    URI uri(ServerConnector connector, String pathPrefix) {
        String host = new InetSocketAddress(address, 0).getHostString();
        return URI.create((tls == null ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + connector.getLocalPort() + pathPrefix);
    }
}
