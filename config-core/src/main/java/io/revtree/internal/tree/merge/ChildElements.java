package io.revtree.internal.tree.merge;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.proto.wire.KeyTexts;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.prolly.MapEntry;
import io.revtree.internal.util.diff3.Elements;
import io.revtree.internal.util.diff3.Leaves;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The hashed children of a container without keys, as the elements of a list. Each counts with all that is below it.
 *
 * @param mergeKey the field of the children by which they are aligned; null if there is none
 */
record ChildElements(DeepContent deep, @Nullable FieldDescriptor mergeKey) implements Elements<Node> {

    /** The most nodes at and below a child that are read to recognize it. */
    private static final int READ_MAX = 64;

    private record Placed(Node node, long place, double weight) {}

    @Override
    public Object content(Node child) {
        byte[] normal = deep.normal(child.shape(), child.own());
        return (Arrays.equals(normal, child.own())
                        ? child
                        : child.withOwn(normal).hash())
                .id();
    }

    @Override
    public @Nullable String key(Node child) {
        String text = mergeKey == null ? "" : KeyTexts.of(mergeKey, child.message());
        return text.isEmpty() ? null : text;
    }

    @Override
    public Leaves leaves(Node child) {
        Leaves leaves = new Leaves();
        Deque<Placed> unread = new ArrayDeque<>();
        unread.add(new Placed(child, 0, 1));
        for (int read = 1; !unread.isEmpty(); read++) {
            Placed next = unread.remove();
            deep.addLeaves(next.node.shape(), next.node.own(), next.place, next.weight, leaves);
            for (Child below : next.node.children()) {
                addBelow(next, below, READ_MAX - read, unread);
            }
        }
        return leaves;
    }

    private static void addBelow(Placed parent, Child below, int unreadMax, Deque<Placed> unread) {
        long place = Leaves.hash(parent.place, below.number());
        if (below instanceof Child.Single single && unread.size() < unreadMax) {
            unread.add(new Placed(single.node(), place, parent.weight));
        } else if (below instanceof Child.Many many) {
            boolean isKeyed = many.field().form() == ChildField.Form.KEYED;
            double weight = parent.weight / Math.min(many.container().size(), READ_MAX);
            Iterator<MapEntry<Node>> entries = many.container().entries(null);
            while (unread.size() < unreadMax && entries.hasNext()) {
                MapEntry<Node> entry = entries.next();
                unread.add(new Placed(
                        entry.value(), isKeyed ? Leaves.hash(place, entry.key().bytes()) : place, weight));
            }
        }
    }

    @Override
    public boolean areScalars() {
        return false;
    }
}
