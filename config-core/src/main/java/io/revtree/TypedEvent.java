package io.revtree;

import com.google.protobuf.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event for a listener of a {@link NodePattern}, or an entry of its history. It has every kind of {@link ConfigEvent} as a list of changes. Immutable.
 *
 * <pre>{@code
 * root.watchState(SWITCHES.each(), event -> {
 *     if (event.isResync()) cache.clear();
 *     event.changes().forEach(change -> cache.compute(change.path(), (path, old) -> change.after().orElse(null)));
 * });
 * }</pre>
 *
 * @param <M> the type of the nodes
 * @param source the untyped event
 * @param changes the matching nodes that have changed; in a resync, all matching nodes
 */
public record TypedEvent<M extends Message>(ConfigEvent source, List<TypedChange<M>> changes) {

    /** Copies the list of changes. */
    public TypedEvent {
        changes = List.copyOf(changes);
    }

    /**
     * Returns whether this event replaces everything that the listener knew. It then lists all nodes as added, and no removed ones.
     *
     * @return whether the source is a {@link Resync}
     */
    public boolean isResync() {
        return source instanceof Resync;
    }

    /**
     * Returns the commit, with its author, time and message.
     *
     * @return the commit that made the changes; the last one if the event stands for several, and that of the state in a resync
     */
    public Commit commit() {
        return switch (source) {
            case Committed one -> one.commit();
            case Skipped several -> several.to();
            case Resync state -> state.snapshot().commit();
        };
    }

    /**
     * One page of a history. As a {@link LogPage}, it can be short or empty although another page follows.
     *
     * @param <M> the type of the nodes
     * @param events the selected commits with their changes, newest first
     * @param next the commit whose snapshot has the next page of the same query; null on the last page
     */
    public record Page<M extends Message>(
            List<TypedEvent<M>> events, @Nullable Commit next) {

        /** Copies the list of events. */
        public Page {
            events = List.copyOf(events);
        }
    }
}
