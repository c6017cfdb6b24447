package io.revtree.server;

import io.revtree.CommitId;
import io.revtree.ConfigEvent;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Encoding of the events of a watch in one protocol. */
interface EventFormat {

    byte[] event(ConfigEvent event);

    /** Returns an event without changes, which moves the client's position. */
    byte[] position(CommitId commit);

    /** Ends a response with the news that the watched branch was deleted. */
    void endDeleted(String branch, Response response, Callback callback);
}
