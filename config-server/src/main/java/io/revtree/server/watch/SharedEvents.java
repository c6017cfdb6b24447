package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.service.WatchEvent;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Cache of recently encoded watch events, shared by all clients. All watches of a pattern in one format and with equal rights send the same
 * bytes, so that a large event is in memory once, however many clients read it slowly. Thread-safe.
 */
final class SharedEvents {

    private static final int EVENTS_MAX = 1_000;

    private record Key(EventFormat format, String pattern, CommitId commit, Object audience) {}

    /** Keeps no event that nobody sends any more. */
    private final Map<Key, WeakReference<byte[]>> sent = new LinkedHashMap<>();

    /**
     * Returns what a watch sends for an event. One event is written at a time, since a large one needs much memory.
     */
    synchronized byte[] get(EventFormat format, String pattern, WatchEvent event) {
        if (!(event instanceof WatchEvent.Changed changed) || changed.skippedFrom() != null) {
            return format.event(event); // depends on where the watch was before
        }
        Key key = new Key(format, pattern, event.commit().id(), changed.audience());
        WeakReference<byte[]> known = sent.get(key);
        byte[] bytes = known == null ? null : known.get();
        if (bytes == null) {
            bytes = format.event(event);
            sent.put(key, new WeakReference<>(bytes));
            if (sent.size() > EVENTS_MAX) {
                sent.remove(sent.keySet().iterator().next());
            }
        }
        return bytes;
    }
}
