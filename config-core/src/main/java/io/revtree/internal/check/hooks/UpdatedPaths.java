package io.revtree.internal.check.hooks;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Paths of the nodes whose own fields differ between two trees, and of the lists that differ. An unset single child
 * counts as its default instance. Children of containers that exist on one side only do not count. The cost follows the
 * size of the edit.
 */
final class UpdatedPaths {

    private final TreeContext context;
    private final List<ConfigPath> paths = new ArrayList<>();

    private UpdatedPaths(TreeContext context) {
        this.context = context;
    }

    /** Returns these paths for two trees, which need not be hashed. */
    static List<ConfigPath> between(Tree from, Tree to) {
        UpdatedPaths updated = new UpdatedPaths(to.context());
        updated.node(ConfigPath.ROOT, from.root(), to.root());
        return updated.paths;
    }

    private void node(ConfigPath path, Node from, Node to) {
        if (from == to) {
            return;
        }
        if (!from.ownEquals(to)) {
            paths.add(path);
        }
        for (ChildField field : to.type().childrenByName()) {
            ConfigPath at = path.field(field.name());
            if (!field.isContainer()) {
                Node before = from.single(field);
                Node after = to.single(field);
                if (before != after) {
                    node(
                            at,
                            before == null ? context.unset(field.type()) : before,
                            after == null ? context.unset(field.type()) : after);
                }
            } else if (from.container(field) != to.container(field)) {
                container(at, field, from.containerOrEmpty(field), to.containerOrEmpty(field));
            }
        }
    }

    private void container(ConfigPath at, ChildField field, Container from, Container to) {
        Iterator<Difference<Node>> differences = Container.differences(from, to);
        if (field.form() == ChildField.Form.LISTED) {
            if (differences.hasNext()) {
                paths.add(at);
            }
            return;
        }
        while (differences.hasNext()) {
            Difference<Node> difference = differences.next();
            Node before = difference.left();
            Node after = difference.right();
            if (before != null && after != null) {
                node(at.with(field.key().format(difference.key())), before, after);
            }
        }
    }
}
