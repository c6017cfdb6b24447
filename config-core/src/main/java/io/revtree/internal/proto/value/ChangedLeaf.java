package io.revtree.internal.proto.value;

import io.revtree.FieldPath;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One smallest difference within a changed node. Its sides know their fields, and whether they are secrets.
 *
 * @param path the path of the node that has the value; in a container without keys, that of the child
 * @param before null if the value was added. Its path can differ from the new one, because elements shift
 * @param after null if the value was removed
 */
public record ChangedLeaf(
        String path,
        Kind kind,
        @Nullable NestedValue before,
        @Nullable NestedValue after) {

    /** Returns the value after the change, or else that before it. */
    public NestedValue subject() {
        return after != null ? after : Objects.requireNonNull(before);
    }

    /** Returns the path of the subject in its node. */
    public FieldPath field() {
        return subject().path();
    }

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
}
