package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.RejectedChangeException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import org.jspecify.annotations.Nullable;

/** The put that removes no node. A read without depth returns a message without children, and writing that back would lose them all. */
public final class KeepingPut {

    private KeepingPut() {}

    /**
     * Inserts or replaces a node.
     *
     * @throws RejectedChangeException if a node below it would be gone
     */
    public static Tree apply(Tree tree, ConfigPath path, Message message, boolean strict) {
        Node before = tree.find(path);
        if (before == null || before.childArray().length == 0) {
            return tree.put(path, message, strict);
        }
        Tree after = tree.unowned().put(path, message, strict);
        ConfigPath removed = firstRemoved(path, before, after.find(path));
        if (removed != null) {
            throw new RejectedChangeException(
                    path.toString(),
                    "put would remove " + removed
                            + ", which the message lacks; use update or edit to keep the children, or"
                            + " replaceSubtree to remove them");
        }
        return tree.withRoot(after.root());
    }

    @SuppressWarnings("ReferenceEquality") // a put keeps the nodes that it does not change
    private static @Nullable ConfigPath firstRemoved(ConfigPath path, @Nullable Node before, @Nullable Node after) {
        if (before == null || before == after) {
            return null;
        }
        if (after == null) {
            return path;
        }
        for (ChildField field : before.type().children()) {
            ConfigPath below = path.field(field.name());
            ConfigPath removed = field.isContainer()
                    ? firstRemoved(below, field, before.containerOrEmpty(field), after.containerOrEmpty(field))
                    : firstRemoved(below, before.single(field), after.single(field));
            if (removed != null) {
                return removed;
            }
        }
        return null;
    }

    private static @Nullable ConfigPath firstRemoved(
            ConfigPath path, ChildField field, Container before, Container after) {
        if (field.form() == ChildField.Form.LISTED) { // its elements have no identity
            return after.size() < before.size() ? path.key(after.size()) : null;
        }
        for (var all = Container.differences(before, after); all.hasNext(); ) {
            var child = all.next();
            ConfigPath removed = firstRemoved(path.with(field.key().format(child.key())), child.left(), child.right());
            if (removed != null) {
                return removed;
            }
        }
        return null;
    }
}
