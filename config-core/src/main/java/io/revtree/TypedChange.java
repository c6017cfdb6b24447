package io.revtree;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Optional;

/**
 * The change of one node that a typed pattern selects. Its messages have the own fields, and for a {@linkplain NodePattern#deep deep} pattern
 * the descendants too. Those from before a migration are converted. Immutable.
 *
 * @param <M> the type of the node
 * @param path the path of the node; relative to the proxy's node if a proxy watches it
 * @param before the node before; empty if it was added, and in a resync
 * @param after the node after; empty if it was removed
 * @param details the changes with the names of their fields: that of the node, and for a deep pattern those of its descendants; none in a resync
 * @param unfit the fields whose values from before a migration do not fit their new types. Only the details have such a change
 */
public record TypedChange<M extends Message>(
        NodePath<M> path, Optional<M> before, Optional<M> after, List<ConfigChange> details, List<String> unfit) {

    /** Copies the lists. */
    public TypedChange {
        details = List.copyOf(details);
        unfit = List.copyOf(unfit);
    }

    /**
     * Returns what happened to the node.
     *
     * @return {@code ADD}, {@code REMOVE} or {@code UPDATE}
     */
    public ChangeKind kind() {
        return before.isEmpty() ? ChangeKind.ADD : after.isEmpty() ? ChangeKind.REMOVE : ChangeKind.UPDATE;
    }

    /**
     * Returns the node before the change.
     *
     * @return the node; empty if it was added, and in a resync
     * @throws TypeMismatchException if a value is {@link #unfit}
     */
    @Override
    public Optional<M> before() {
        return fitting(before);
    }

    /**
     * Returns the node after the change.
     *
     * @return the node; empty if it was removed
     * @throws TypeMismatchException if a value is {@link #unfit}
     */
    @Override
    public Optional<M> after() {
        return fitting(after);
    }

    private Optional<M> fitting(Optional<M> node) {
        if (!unfit.isEmpty()) {
            throw new TypeMismatchException(
                    path.toString(),
                    "a value of " + String.join(", ", unfit)
                            + " from before a migration does not fit its new type; if unfit() is not empty, show details()");
        }
        return node;
    }
}
