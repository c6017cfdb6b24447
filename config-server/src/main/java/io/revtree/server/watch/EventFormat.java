package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.service.WatchEvent;

/** Encoding of the events of a watch in one protocol. Watches with equal formats share the bytes of an event. */
public interface EventFormat {

    byte[] event(WatchEvent event);

    /** Returns an event without changes, which moves the client's position. */
    byte[] position(CommitId commit);
}
