package io.revtree.internal.tree.inherit;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A change from one state of a tree to another, with the values that nodes inherit in each. An edit of a profile changes one stored node,
 * but the effective values of all its devices; rules, rights and change ids must see both. Thread-safe.
 *
 * @param before the earlier state as it is stored, with the types of the later one
 * @param after the later state as it is stored
 * @param layersBefore the inheritance in the earlier state; null if its schema has none
 * @param layersAfter the inheritance in the later state; null if its schema has none
 */
public record EffectiveChange(
        Tree before,
        Tree after,
        @Nullable EffectiveTree layersBefore,
        @Nullable EffectiveTree layersAfter) {

    /** Returns whether either schema has inheritance. */
    public boolean inherits() {
        return layersBefore != null || layersAfter != null;
    }

    /** Returns the earlier state with the inherited values filled in. */
    public Tree effectiveBefore() {
        return layersBefore == null ? before : layersBefore.view(before);
    }

    /** Returns the later state with the inherited values filled in. */
    public Tree effectiveAfter() {
        return layersAfter == null ? after : layersAfter.view(after);
    }

    /** Returns the node at a place in the earlier state; null if it is absent, or not an heir. */
    public @Nullable EffectiveNode heirBefore(LazyPath place) {
        return layersBefore == null ? null : layersBefore.heir(place);
    }

    /** Returns the node at a place in the later state; null if it is absent, or not an heir. */
    public @Nullable EffectiveNode heirAfter(LazyPath place) {
        return layersAfter == null ? null : layersAfter.heir(place);
    }

    /** Returns whether a set contains a node and all the layers that the node has in either state. */
    public boolean isReadableIn(LazyPath place, NodeSet set) {
        return set == NodeSet.ALL
                || (place.isIn(set)
                        && Stream.concat(Stream.ofNullable(heirBefore(place)), Stream.ofNullable(heirAfter(place)))
                                .allMatch(heir -> heir.isReadableIn(set)));
    }

    /**
     * Returns whether the edits of the nodes in a set could change an heir that is outside of it, or has a layer outside of it. The answer
     * follows from the schema and these edits, so it does not tell whether there is such an heir.
     */
    public boolean mayChangeHeirsOutside(NodeSet set) {
        AtomicBoolean may = new AtomicBoolean();
        new NodeWalk(after.context().rootType(), type -> true).between(before, after, pair -> {
            if (!may.get() && pair.place().isIn(set)) {
                may.set(Stream.concat(Stream.ofNullable(layersBefore), Stream.ofNullable(layersAfter))
                        .anyMatch(layers -> layers.changesInheritance(pair)
                                && (layers.canBeLayer(pair.place()) || !isReadableIn(pair.place(), set))));
            }
        });
        return may.get();
    }

    /** Passes on the heirs whose values or layers may differ, with their effective fields, in path order. */
    public void forEachHeir(Consumer<NodePair> action) {
        forEachHeirWithin(ConfigPath.ROOT, action);
    }

    /** Does the same for the heirs at a node or in a container, and below. */
    public void forEachHeirWithin(ConfigPath path, Consumer<NodePair> action) {
        if (!inherits()) {
            return;
        }
        NodeType root = after.context().rootType();
        boolean isContainer = ResolvedPath.of(root, path).container() != null;
        LazyPath top = LazyPath.of(root, isContainer ? path.above() : path);
        String within = isContainer ? after.spelled(path) + "/" : "";
        new NodeWalk(root, type -> true).between(top, effectiveBefore(), effectiveAfter(), pair -> {
            if ((isHeir(layersBefore, pair.place()) || isHeir(layersAfter, pair.place()))
                    && (!isContainer || pair.place().toString().startsWith(within))) {
                action.accept(pair);
            }
        });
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
