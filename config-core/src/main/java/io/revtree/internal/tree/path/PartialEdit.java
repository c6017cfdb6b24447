package io.revtree.internal.tree.path;

import io.revtree.ConfigPath;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ResolvedPath;
import io.revtree.internal.tree.node.SetState;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.node.VisibleChildren;
import io.revtree.internal.tree.prolly.MapEntry;
import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The replacement of a place by an editor who sees a part of it. The edit is made on the {@link Projection}, and its visible result
 * takes the place of what was visible. Hidden nodes stay, unless a visible node above them is removed.
 */
public final class PartialEdit {

    private final TreeContext context;

    private PartialEdit(TreeContext context) {
        this.context = context;
    }

    /** Returns an edit that changes nothing outside of a path as one that keeps the hidden nodes there. */
    public static UnaryOperator<Tree> of(NodeSet visible, ConfigPath path, UnaryOperator<Tree> edit) {
        if (visible == NodeSet.ALL) {
            return edit;
        }
        return tree -> {
            SetState state = tree.rootIn(visible).at(path);
            if (state.isAll()) {
                return edit.apply(tree);
            }
            TreeContext context = tree.context();
            Tree real = tree.unowned();
            TreeEdit at = new TreeEdit(context, path, false, null, null);
            Tree seen = real.withRoot(
                    at.restore(real.root(), Projection.of(real, visible).root()));
            Node given = edit.apply(seen).root();

            ResolvedPath route = ResolvedPath.of(context.rootType(), path);
            PartialEdit merge = new PartialEdit(context);
            Node old = route.find(real.root());
            ChildField field = route.container();
            if (field == null) {
                return tree.withRoot(at.set(real.root(), merge.node(old, route.find(given), state)));
            }
            return tree.withRoot(at.set(real.root(), field, merge.children(old, route.find(given), field, state)));
        };
    }

    private @Nullable Node node(@Nullable Node real, @Nullable Node given, SetState state) {
        if (state.isAll() || state.isNone()) {
            return state.isAll() ? given : real;
        }
        Node next;
        if (given == null) {
            if (real == null || state.has()) {
                return null;
            }
            next = real;
        } else if (real == null) {
            next = given.withChildren(Node.NO_CHILDREN);
        } else {
            next = state.has() && !real.ownEquals(given) ? real.withOwn(given.own()) : real;
        }
        for (ChildField field : next.type().children()) {
            SetState below = state.below(field);
            if (below.isNone()) {
                continue;
            }
            if (field.isContainer()) {
                next = next.with(field, children(real, given, field, below));
            } else {
                Node child = node(
                        real == null ? null : real.single(field), given == null ? null : given.single(field), below);
                next = child == null ? next.without(field.number()) : next.with(field, child);
            }
        }
        return real == null && !state.has() && next.childArray().length == 0 ? null : next;
    }

    /** Merges a container of two versions of its owner. */
    private Container children(@Nullable Node realOwner, @Nullable Node givenOwner, ChildField field, SetState state) {
        Container empty = context.empty(field);
        Container real = realOwner == null ? empty : realOwner.containerOrEmpty(field);
        Container given = givenOwner == null ? empty : givenOwner.containerOrEmpty(field);
        if (state.isAll() || state.isNone()) {
            return state.isAll() ? given : real;
        }
        Set<Key> keys = new TreeSet<>();
        addKeys(new VisibleChildren(real, empty, field, state), keys);
        addKeys(new VisibleChildren(given, empty, field, state), keys);
        Container next = real;
        for (Key key : keys) {
            Node old = real.get(key);
            Node child = node(old, given.get(key), state.below(key));
            if (child != old) {
                next = next.edited(key, child, (child == null ? 0 : 1) - (old == null ? 0 : 1), null);
            }
        }
        return next;
    }

    private static void addKeys(Container container, Set<Key> keys) {
        for (Iterator<MapEntry<Node>> entries = container.entries(null); entries.hasNext(); ) {
            keys.add(entries.next().key());
        }
    }
}
