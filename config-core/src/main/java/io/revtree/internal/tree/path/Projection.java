package io.revtree.internal.tree.path;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.MessageSplitter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.node.VisibleNodes;
import io.revtree.internal.tree.prolly.MapEntry;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The tree that is left if only the nodes of a {@link NodeSet} are visible. A node above a visible one keeps its key alone, and all
 * others are absent. Reads, hashes and differences work on it as on any tree, so none of them can depend on a hidden node. It is
 * built while it is read, and is not hashed.
 */
public final class Projection {

    private Projection() {}

    /** Returns the visible part of a tree. */
    public static Tree of(Tree tree, NodeSet visible) {
        if (visible == NodeSet.ALL) {
            return tree;
        }
        SetState state = tree.rootIn(visible);
        return state.isAll() ? tree : tree.withRoot(VisibleNodes.cut(tree.root(), null, state));
    }

    /**
     * Returns the first place at which a message that is to be written has something that would be hidden. The content of the tree
     * is not read.
     *
     * @param path the node; or a container, for a new child of it
     * @return null if the message has only visible fields, and the keys of the nodes above them
     */
    public static @Nullable ConfigPath firstHidden(Tree tree, NodeSet visible, ConfigPath path, Message message) {
        SetState state = tree.rootIn(visible).at(path);
        if (state.isAll() || state.isNone()) {
            return state.isAll() ? null : path;
        }
        ResolvedPath route = ResolvedPath.of(tree.context().rootType(), path);
        ChildField container = route.container();
        Node node = new MessageSplitter(tree.context(), false, null)
                .node(container == null ? route.type() : container.type(), message, null, path);
        if (container == null) {
            return firstHidden(node, route.child(), state, path);
        }
        var key = container.key().keyOf(node.own(), path.toString());
        return firstHidden(
                node, container, state.below(key), path.with(container.key().format(key)));
    }

    private static @Nullable ConfigPath firstHidden(
            Node node, @Nullable ChildField of, SetState state, ConfigPath path) {
        if (state.isAll()) {
            return null;
        }
        if (state.isNone() || (!state.has() && !node.ownEquals(VisibleNodes.key(node, of)))) {
            return path;
        }
        ConfigPath found = null;
        for (Child child : node.childArray()) {
            if (found == null && child instanceof Child.Single single) {
                ChildField field = single.field();
                found = firstHidden(single.node(), field, state.below(field), path.field(field.name()));
            } else if (found == null && child instanceof Child.Many many) {
                found = firstHidden(
                        many, state.below(many.field()), path.field(many.field().name()));
            }
        }
        return found;
    }

    private static @Nullable ConfigPath firstHidden(Child.Many many, SetState state, ConfigPath path) {
        ConfigPath found = null;
        Iterator<MapEntry<Node>> entries = many.container().entries(null);
        while (found == null && !state.isAll() && entries.hasNext()) {
            MapEntry<Node> entry = entries.next();
            ConfigPath child = path.with(many.field().key().format(entry.key()));
            found = firstHidden(entry.value(), many.field(), state.below(entry.key()), child);
        }
        return found;
    }
}
