package io.revtree.internal.tree.merge;

import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.prolly.Difference;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The comparison of hashed nodes for which another encoding of an Any is no difference. The cost follows the differences. */
record Reencodings(DeepContent deep) {

    /** Returns whether the own fields of two nodes have the same content. */
    boolean isOwnSame(Node one, Node other) {
        return one.ownEquals(other)
                || Arrays.equals(deep.normal(one.shape(), one.own()), deep.normal(one.shape(), other.own()));
    }

    /** Returns whether two nodes have the same content, with everything below them; null stands for an absent one. */
    boolean isSame(@Nullable Node one, @Nullable Node other) {
        if (one == null || other == null) {
            return one == other;
        }
        return one.isSameAs(other)
                || (isOwnSame(one, other)
                        && one.children().size() == other.children().size()
                        && one.children().stream().allMatch(child -> isSame(child, other.child(child.number()))));
    }

    private boolean isSame(Child one, @Nullable Child other) {
        if (one instanceof Child.Single mine && other instanceof Child.Single theirs) {
            return isSame(mine.node(), theirs.node());
        }
        if (one instanceof Child.Many mine && other instanceof Child.Many theirs) {
            Iterator<Difference<Node>> differences = Container.differences(mine.container(), theirs.container());
            while (differences.hasNext()) {
                Difference<Node> difference = differences.next();
                if (!isSame(difference.left(), difference.right())) {
                    return false;
                }
            }
            return true;
        }
        return Child.isSame(one, other);
    }
}
