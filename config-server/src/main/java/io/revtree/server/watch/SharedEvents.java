package io.revtree.server.watch;

import io.revtree.CommitId;
import io.revtree.internal.fault.LimitExceededException;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.FixedMemory;
import io.revtree.service.WatchEvent;
import java.lang.ref.WeakReference;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Cache of recently encoded watch events, shared by all clients. All watches of a pattern in one format and with equal rights send the same
 * bytes, so that a large event is in memory once, however many clients read it slowly. Thread-safe.
 */
final class SharedEvents {

    private static final int EVENTS_MAX = 1_000;

    /** The heap for making one event, and that for all large events that clients have yet to read. */
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;

    private static final int SMALL_BYTES_MAX = 1 << 16;

    static final WorkMemory MEMORY = new FixedMemory(BYTES_MAX);

    /** The number of watches that have yet to send each large event. Guards itself and {@link #heldBytes}. */
    private final IdentityHashMap<byte[], Integer> held = new IdentityHashMap<>();

    private long heldBytes;

    private record Key(EventFormat format, String pattern, CommitId commit, Object audience) {}

    /** Keeps no event that nobody sends any more. */
    private final Map<Key, WeakReference<byte[]>> sent = new LinkedHashMap<>();

    /**
     * Returns what a watch sends for an event. One event is written at a time, since a large one needs much memory.
     *
     * @param state returns the replacement for an event that is too large
     */
    synchronized byte[] get(EventFormat format, String pattern, WatchEvent event, Supplier<byte[]> state) {
        if (!(event instanceof WatchEvent.Changed changed) || changed.skippedFrom() != null) {
            return encode(format, event, state); // depends on where the watch was before
        }
        Key key = new Key(format, pattern, event.commit().id(), changed.audience());
        WeakReference<byte[]> known = sent.get(key);
        byte[] bytes = known == null ? null : known.get();
        if (bytes == null) {
            bytes = encode(format, event, state);
            sent.put(key, new WeakReference<>(bytes));
            if (sent.size() > EVENTS_MAX) {
                sent.remove(sent.keySet().iterator().next());
            }
        }
        return bytes;
    }

    private static byte[] encode(EventFormat format, WatchEvent event, Supplier<byte[]> state) {
        try {
            return format.event(event);
        } catch (LimitExceededException e) {
            return state.get();
        }
    }

    /** Counts an event until {@link #release}. Returns false if other unread events leave no room for it. */
    boolean tryHold(byte[] event) {
        if (event.length > SMALL_BYTES_MAX) {
            synchronized (held) {
                long more = held.containsKey(event) ? 0 : event.length;
                if (heldBytes + more > BYTES_MAX) {
                    return false;
                }
                heldBytes += more;
                held.merge(event, 1, Integer::sum);
            }
        }
        return true;
    }

    void release(byte[] event) {
        if (event.length > SMALL_BYTES_MAX) {
            synchronized (held) {
                if (held.containsKey(event)
                        && held.computeIfPresent(event, (same, count) -> count == 1 ? null : count - 1) == null) {
                    heldBytes -= event.length;
                }
            }
        }
    }
}
