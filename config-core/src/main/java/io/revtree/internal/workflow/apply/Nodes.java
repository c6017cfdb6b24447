package io.revtree.internal.workflow.apply;

import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.workflow.apply.Coverage.Step;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Edits of nodes by steps. Unlike those of a tree, they create the missing nodes on their way: the files of a folder may lie below
 * nodes that it does not cover. Such a node has no fields, not even its key, and never enters a commit.
 */
final class Nodes {

    private Nodes() {}

    /** Returns a root with a changed node; null stands for an absent one. */
    static Node change(
            TreeContext context, Node root, List<Step> steps, EditOwner owner, UnaryOperator<@Nullable Node> change) {
        if (steps.isEmpty()) {
            Node changed = change.apply(root);
            return changed == null ? root : changed;
        }
        Step step = steps.get(0);
        Node child = child(root, step.field(), step.key());
        Node changed = steps.size() == 1
                ? change.apply(child)
                : change(
                        context,
                        child == null ? context.unset(step.field().type()) : child,
                        steps.subList(1, steps.size()),
                        owner,
                        change);
        return with(root, step.field(), step.key(), child, changed, owner);
    }

    /** Returns a child; null if it or its parent is absent. The key is null for a single child. */
    static @Nullable Node child(@Nullable Node parent, ChildField field, @Nullable Key key) {
        if (parent == null || key == null) {
            return parent == null ? null : parent.single(field);
        }
        Container container = parent.container(field);
        return container == null ? null : container.get(key);
    }

    /** Returns a container; null if it is empty or its node is absent. */
    static @Nullable Container container(@Nullable Node node, ChildField field) {
        return node == null ? null : node.container(field);
    }

    /** Returns a parent with another child in place of the one that it has. */
    static Node with(
            Node parent,
            ChildField field,
            @Nullable Key key,
            @Nullable Node before,
            @Nullable Node after,
            EditOwner owner) {
        if (before == after) {
            return parent;
        }
        if (key == null) {
            return after == null ? parent.without(field.number()) : parent.with(field, after);
        }
        Container children = parent.containerOrEmpty(field);
        if (after == null) {
            return parent.with(field, children.remove(key, owner));
        }
        return parent.with(
                field, before == null ? children.insert(key, after, owner) : children.replace(key, after, owner));
    }

    /** Returns whether two nodes are both absent, or are hashed and equal. */
    static boolean isSame(@Nullable Node one, @Nullable Node other) {
        return one == other || (one != null && other != null && one.isSameAs(other));
    }
}
