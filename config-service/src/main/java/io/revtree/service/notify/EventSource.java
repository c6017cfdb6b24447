package io.revtree.service.notify;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The records of a tree that give one kind of events. A position in them is a few named numbers, which keep nothing from a prune. */
interface EventSource {

    /** Returns the position behind all present records. */
    Map<String, Long> present();

    /** Returns the next steps after a position, in order; none if there is nothing new. */
    List<Advance> after(Map<String, Long> position);

    /**
     * One step through the records.
     *
     * @param key identifies the event among those of its kind, in every process
     * @param event computes the event, or null if the receiver has no interest in it
     */
    record Advance(String key, Map<String, Long> position, Supplier<@Nullable Notification> event) {

        public Advance {
            position = Map.copyOf(position);
        }

        /** Returns the step over lost records, up to the one with a key. */
        static Advance gap(EventKind kind, String key, Map<String, Long> position, Instant time, String reason) {
            return new Advance("gap before " + key, position, () -> Notification.gap(kind, time, reason));
        }
    }
}
