package io.revtree.internal.tree.inherit;

import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two states with their inherited values. Thread-safe.
 *
 * @param before the earlier state with its own values, in the context of the later one
 * @param earlier its inheritance; null if its schema has none
 */
public record EffectiveChange(
        Tree before,
        Tree after,
        @Nullable EffectiveTree earlier,
        @Nullable EffectiveTree later) {

    /** Returns whether either schema has inheritance. */
    public boolean inherits() {
        return earlier != null || later != null;
    }

    public Tree from() {
        return earlier == null ? before : earlier.view(before);
    }

    public Tree to() {
        return later == null ? after : later.view(after);
    }

    /** Returns the node at a place in the earlier state; null if it is absent, or no heir. */
    public @Nullable EffectiveNode heirBefore(LazyPath place) {
        return earlier == null ? null : earlier.heir(place);
    }

    public @Nullable EffectiveNode heirAfter(LazyPath place) {
        return later == null ? null : later.heir(place);
    }

    /** Returns whether a set has a node, and its layers in both states. */
    public boolean isReadableIn(LazyPath place, NodeSet set) {
        return set == NodeSet.ALL
                || (place.isIn(set)
                        && Stream.concat(Stream.ofNullable(heirBefore(place)), Stream.ofNullable(heirAfter(place)))
                                .allMatch(heir -> heir.isReadableIn(set)));
    }

    /** Passes on the heirs whose values or layers may differ, with their effective fields, in path order. */
    public void forEachHeir(Consumer<NodePair> action) {
        if (inherits()) {
            new NodeWalk(after.context().rootType(), type -> true).between(from(), to(), pair -> {
                if (isHeir(earlier, pair.place()) || isHeir(later, pair.place())) {
                    action.accept(pair);
                }
            });
        }
    }

    private static boolean isHeir(@Nullable EffectiveTree tree, LazyPath place) {
        return tree != null && tree.typedHeir(place) != null;
    }

    /** Returns the encoded fields of a node's later state that differ from the earlier one. */
    public static byte[] changedFields(NodePair pair) {
        return EncodedFields.of(pair.reversed().ownBefore())
                .differingFrom(EncodedFields.of(pair.ownBefore()))
                .toByteArray();
    }
}
