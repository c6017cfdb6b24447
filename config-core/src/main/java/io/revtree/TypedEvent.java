package io.revtree;

import com.google.protobuf.Message;
import java.util.List;

/**
 * An event for a listener of a {@link NodePattern}. It has every kind of {@link ConfigEvent} as a list of changes. Immutable.
 *
 * <pre>{@code
 * root.watchState(SWITCHES.each(), event -> {
 *     if (event.isResync()) cache.clear();
 *     event.changes().forEach(change -> cache.compute(change.path(), (path, old) -> change.after().orElse(null)));
 * });
 * }</pre>
 *
 * @param <M> the type of the nodes
 * @param source the untyped event, which has the commit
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
}
