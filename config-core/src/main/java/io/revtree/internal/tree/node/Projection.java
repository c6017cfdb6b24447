package io.revtree.internal.tree.node;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.prolly.MapEntry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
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
        SetState state = visible.root(tree);
        return state.isAll() ? tree : tree.withRoot(cut(tree.root(), null, state));
    }

    /**
     * Returns the visible part of a child; null if there is none.
     *
     * @param field the field that has the child
     */
    static @Nullable Node of(Node node, ChildField field, SetState state) {
        if (state.isAll() || state.isNone()) {
            return state.isAll() ? node : null;
        }
        Node cut = cut(node, field, state);
        return state.has() || cut.children().stream().anyMatch(child -> !isEmpty(child)) ? cut : null;
    }

    /** Returns whether a field of a projected node has turned out to have no visible child. */
    static boolean isEmpty(Child child) {
        return child instanceof Child.Many many && many.container().isEmpty();
    }

    private static Node cut(Node node, @Nullable ChildField of, SetState state) {
        List<Child> children = new ArrayList<>();
        for (Child child : node.childArray()) {
            if (child instanceof Child.Single single) {
                SetState below = state.below(single.field());
                Node visible = below.isNone() ? null : of(single.node(), single.field(), below);
                if (visible != null) {
                    children.add(new Child.Single(single.field(), visible.codec(), visible));
                }
            } else if (child instanceof Child.Many many) {
                ChildField field = many.field();
                SetState below = state.below(field);
                if (below.isAll()) {
                    children.add(many);
                } else if (!below.isNone()) {
                    Container empty = node.codec().context().empty(field);
                    children.add(new Child.Many(field, new VisibleChildren(many.container(), empty, field, below)));
                }
            }
        }
        return (state.has() ? node : node.withOwn(key(node, of))).withChildren(children.toArray(Child[]::new));
    }

    /** Returns the own fields of a node that are its key. */
    private static byte[] key(Node node, @Nullable ChildField of) {
        Message.Builder key = node.type().defaultInstance().newBuilderForType();
        for (String name : of == null ? List.<String>of() : of.key().fieldNames()) {
            var field = node.type().descriptor().findFieldByName(name);
            if (node.message().hasField(field)) {
                key.setField(field, node.message().getField(field));
            }
        }
        return key.buildPartial().toByteArray();
    }

    /**
     * Returns the first place at which a message that is to be written has something that would be hidden. The content of the tree
     * is not read.
     *
     * @param path the node; or a container, for a new child of it
     * @return null if the message has only visible fields, and the keys of the nodes above them
     */
    public static @Nullable ConfigPath firstHidden(Tree tree, NodeSet visible, ConfigPath path, Message message) {
        SetState state = visible.root(tree).at(path);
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
        if (state.isNone() || (!state.has() && !node.ownEquals(key(node, of)))) {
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
