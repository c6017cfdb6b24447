package io.revtree.internal.tree.walk;

import io.revtree.internal.tree.node.Node;
import org.jspecify.annotations.Nullable;

/**
 * Two different states of the node at one place. Children of a container without keys are paired by position.
 *
 * @param before null if the node is added
 * @param after null if the node is removed
 */
public record NodePair(
        LazyPath place, @Nullable Node before, @Nullable Node after) {

    public NodePair reversed() {
        return new NodePair(place, after, before);
    }

    /** Returns the own fields of the earlier state; none for an added node. */
    public byte[] ownBefore() {
        return before == null ? new byte[0] : before.own();
    }

    /** Returns whether the states differ only in their children. */
    public boolean keepsOwn() {
        return before != null && after != null && before.ownEquals(after);
    }

    /** Estimates the heap that the pair keeps alive. */
    public long heapBytes() {
        return 100 + (before == null ? 0 : before.heapBytes()) + (after == null ? 0 : after.heapBytes());
    }
}
