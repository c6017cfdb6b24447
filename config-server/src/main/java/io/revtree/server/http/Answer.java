package io.revtree.server.http;

import java.io.IOException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** The result of a {@link Route}: a {@link Reply} that the server sends, or a response that the route sends itself. */
public sealed interface Answer permits Reply, Answer.Direct {

    /** A response that needs the connection, such as a stream of events. */
    @FunctionalInterface
    non-sealed interface Direct extends Answer {

        /** Begins the response, and completes the callback when it ends. */
        void send(Response response, Callback callback) throws IOException;
    }
}
