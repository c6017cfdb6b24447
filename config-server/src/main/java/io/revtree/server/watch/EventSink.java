package io.revtree.server.watch;

import java.util.List;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

/** The open response of a watch in one protocol. No method waits for the client, and one of the last three ends it. */
public interface EventSink {

    /** Returns the request that is answered. */
    Request request();

    /** Sends encoded events, which other watches may share. The next ones follow only after the callback. */
    void send(List<byte[]> events, Callback sent);

    /** Ends the response so that the client watches again. */
    void end();

    /** Ends the response with the news that the watched branch was deleted. */
    void endDeleted(String branch);

    /** Breaks the response off, perhaps in the middle of an event. */
    void abort(Throwable cause);
}
