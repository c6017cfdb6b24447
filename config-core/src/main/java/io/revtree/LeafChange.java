package io.revtree;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One smallest difference within a changed node. {@link Schema#leaves} finds them.
 *
 * @param path the path of the node that has the value; in a container without keys, that of the child
 * @param kind what happened
 * @param before the value in the old state; null if it was added. Its path can differ from the new one, because elements shift
 * @param after the value in the new state; null if it was removed
 */
public record LeafChange(
        String path,
        Kind kind,
        @Nullable FieldValue before,
        @Nullable FieldValue after) {

    /** The ways in which a value changes. */
    public enum Kind {
        /** The value was replaced by another one. */
        CHANGED,
        /** A field was set, an entry was added or an element was inserted, with all that it holds. */
        ADDED,
        /** A field was cleared, or an entry or element was removed, with all that it held. */
        REMOVED,
        /** An element has another place in the order. Changes within it follow as leaves of their own. */
        MOVED,
        /** The value is the same, but its bytes are not, as in an Any that another program has packed. */
        REENCODED
    }

    /**
     * Returns the value in the new state, or the old one if it was removed.
     *
     * @return the value whose place names the change
     */
    public FieldValue subject() {
        return after != null ? after : Objects.requireNonNull(before);
    }

    /**
     * Returns the place of the change in its node.
     *
     * @return the path of {@link #subject()}; empty if that is a whole child of a container without keys
     */
    public FieldPath field() {
        return subject().path();
    }
}
