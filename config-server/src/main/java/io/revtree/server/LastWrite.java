package io.revtree.server;

import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Handler that ends each response of HTTP/2 before it completes the request. If Jetty is left to send the end, and the
 * connection fails just then, it completes the request twice. That frees its place twice, and holds up the server's stop.
 */
final class LastWrite extends Handler.Wrapper {

    LastWrite(Handler next) {
        super(next);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            return super.handle(request, response, callback);
        }
        Runnable end = () -> {
            if (response.hasLastWrite()) {
                callback.succeeded();
            } else {
                response.write(true, null, callback);
            }
        };
        return super.handle(request, response, Callback.from(callback.getInvocationType(), end, callback::failed));
    }
}
