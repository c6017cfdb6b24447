package io.revtree.internal.tree.merge;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.tree.prolly.MapDiff;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The changes that one side made to a container since a base, in key order. They are read lazily. Not thread-safe. */
final class Changes {

    private final MapDiff<Node> rest;
    private @Nullable Difference<Node> next;

    /** Compares two hashed containers. */
    Changes(Container base, Container side) {
        this.rest = base.stored().diff(side.stored());
        step();
    }

    private void step() {
        next = rest.hasNext() ? rest.next() : null;
    }

    /** Skips all changes before a key, and removes and returns the change at the key, or null if there is none. */
    @Nullable
    Difference<Node> take(Key key) {
        if (next != null && next.key().compareTo(key) < 0) {
            rest.skipTo(key);
            step();
        }
        Difference<Node> found = next;
        if (found == null || !found.key().equals(key)) {
            return null;
        }
        step();
        return found;
    }

    /** Returns the change with the lowest key among the next ones of each side, or null if all are at their end. */
    static @Nullable Difference<Node> first(List<Changes> all) {
        Difference<Node> first = null;
        for (Changes changes : all) {
            Difference<Node> next = changes.next;
            if (next != null && (first == null || next.key().compareTo(first.key()) < 0)) {
                first = next;
            }
        }
        return first;
    }
}
