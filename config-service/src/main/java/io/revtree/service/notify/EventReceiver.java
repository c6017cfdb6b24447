package io.revtree.service.notify;

import io.revtree.Region;
import java.io.IOException;
import java.util.Set;

/**
 * One receiver of notifications.
 *
 * @param name the key of its stored positions
 * @param paths the nodes whose commits it hears of
 */
public record EventReceiver(String name, Set<EventKind> kinds, Region paths, Endpoint endpoint) {

    /** The way to a receiver. */
    @FunctionalInterface
    public interface Endpoint {
        /** Sends an event once, and returns the HTTP status of the answer. The message of an exception must be fit for the log. */
        int send(String id, Notification event) throws IOException;
    }
}
