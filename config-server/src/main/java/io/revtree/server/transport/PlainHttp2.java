package io.revtree.server.transport;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * HTTP/2 without TLS, except for the HTTP client of the JDK. That one offers {@code Upgrade: h2c} by default, but now and
 * then garbles a large answer that follows the upgrade. Other clients may insist on upgrading, as some of gRPC do.
 */
public final class PlainHttp2 extends HTTP2CServerConnectionFactory {

    public PlainHttp2(HttpConfiguration http) {
        super(http);
    }

    @Override
    public @Nullable Connection upgradeConnection(
            Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable response) {
        String agent = request.getHttpFields().get(HttpHeader.USER_AGENT);
        if (agent != null && agent.startsWith("Java-http-client/")) {
            return null; // the request is answered in HTTP/1.1
        }
        return super.upgradeConnection(connector, endPoint, request, response);
    }
}
