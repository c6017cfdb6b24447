package io.revtree.service.notify;

import io.revtree.Region;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/**
 * One receiver of notifications.
 *
 * @param name the key of its stored positions
 * @param paths the nodes whose changes it hears of
 * @param filtered the kinds to which the paths apply
 */
public record EventReceiver(
        String name, Set<EventKind> kinds, Region paths, Set<EventKind> filtered, Endpoint endpoint) {

    /** Creates a receiver whose paths select only commits. */
    public EventReceiver(String name, Set<EventKind> kinds, Region paths, Endpoint endpoint) {
        this(name, kinds, paths, Set.of(EventKind.COMMIT), endpoint);
    }

    Region pathsOf(EventKind kind) {
        return filtered.contains(kind) ? paths : Region.ALL;
    }

    /**
     * The answer to an event.
     *
     * @param status as in HTTP
     * @param pause the time for which the receiver wants no event of any kind
     */
    public record Answer(int status, Duration pause) {}

    /** The way to a receiver. */
    @FunctionalInterface
    public interface Endpoint {
        /** Sends an event once. The message of an exception must be fit for the log. */
        Answer send(String id, Notification event) throws IOException;
    }
}
