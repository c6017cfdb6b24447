package io.revtree.internal.check.hooks;

import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import java.util.Iterator;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the hooks that the differences of two trees reach. The trees need not be hashed. It walks both trees and the
 * tree of the hooks together, so that equal subtrees and subtrees without hooks cost nothing.
 *
 * <p>A change of a node's own fields is an UPDATE of this node. So is a single child that becomes set or unset: it is
 * compared with its default, as readers see it. A keyed child that is added or removed, with everything below it, is
 * one ADD or REMOVE, and a changed list is one LIST; these reach the hooks of the node above.
 */
final class HookMatcher {

    private final TreeContext context;
    private final @Nullable SeenChanges seen;
    private final BiConsumer<ChangeHook, LazyChange> calls;

    private HookMatcher(TreeContext context, @Nullable SeenChanges seen, BiConsumer<ChangeHook, LazyChange> calls) {
        this.context = context;
        this.seen = seen;
        this.calls = calls;
    }

    /**
     * Passes on each hook that is reached, in the order of the changes' paths and, for one change, in the order of
     * registration.
     *
     * @param seen changes that are left out; null for none
     */
    static void between(
            HookTree<ChangeHook> hooks,
            Tree from,
            Tree to,
            @Nullable SeenChanges seen,
            BiConsumer<ChangeHook, LazyChange> calls) {
        new HookMatcher(to.context(), seen, calls).node(hooks, ConfigPath.ROOT, from.root(), to.root());
    }

    /** Compares a node on both sides. Only a single child may be missing on one of them. */
    private void node(HookTree<ChangeHook> hooks, ConfigPath path, @Nullable Node from, @Nullable Node to) {
        try {
            compare(hooks, path, from, to);
        } catch (CorruptObjectException e) {
            throw e.path() == null ? new CorruptObjectException(path.toString(), e) : e;
        }
    }

    private void compare(HookTree<ChangeHook> hooks, ConfigPath path, @Nullable Node from, @Nullable Node to) {
        Node either = to == null ? from : to;
        if (either == null || from == to || (from != null && to != null && from.isSameAs(to))) {
            return;
        }
        Node before = from == null ? context.unset(either.type()) : from;
        Node after = to == null ? context.unset(either.type()) : to;
        if (from == null || to == null || !from.ownEquals(to)) {
            callHooks(hooks, new NodeChange(path, ChangeKind.UPDATE, before, after, null));
        }
        boolean children = hasHookFor(hooks, ChangeKind.ADD) || hasHookFor(hooks, ChangeKind.REMOVE);
        boolean lists = hasHookFor(hooks, ChangeKind.LIST);
        if (!children && !lists && !hooks.hasBelow()) {
            return;
        }
        for (ChildField field : either.type().childrenByName()) {
            HookTree<ChangeHook> below = field.lookUp(hooks::below);
            switch (field.form()) {
                case SINGLE -> {
                    if (below != null) {
                        node(below, path.field(field.name()), before.single(field), after.single(field));
                    }
                }
                case KEYED -> {
                    if (children || below != null) {
                        children(hooks, below, path.field(field.name()), field, before, after);
                    }
                }
                case LISTED -> {
                    if (lists) {
                        list(hooks, path.field(field.name()), field, before, after);
                    }
                }
            }
        }
    }

    private static boolean hasHookFor(HookTree<ChangeHook> hooks, ChangeKind kind) {
        for (ChangeHook hook : hooks.here()) {
            if (hook.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    private void children(
            HookTree<ChangeHook> owner,
            @Nullable HookTree<ChangeHook> below,
            ConfigPath at,
            ChildField field,
            Node before,
            Node after) {
        Container from = before.container(field);
        Container to = after.container(field);
        if (from == to) {
            return;
        }
        Iterator<Difference<Node>> differences = Container.differences(from, to);
        while (differences.hasNext()) {
            Difference<Node> difference = differences.next();
            Node left = difference.left();
            Node right = difference.right();
            String key = field.key().format(difference.key());
            if (left != null && right != null) {
                HookTree<ChangeHook> hooks = below == null ? null : below.below(key);
                if (hooks != null) {
                    node(hooks, at.with(key), left, right);
                }
            } else if (left != null || right != null) {
                ChangeKind kind = left == null ? ChangeKind.ADD : ChangeKind.REMOVE;
                callHooks(owner, new NodeChange(at.with(key), kind, left, right, null));
            }
        }
    }

    private void list(HookTree<ChangeHook> owner, ConfigPath at, ChildField field, Node before, Node after) {
        Iterator<Difference<Node>> differences = Container.differences(before.container(field), after.container(field));
        while (differences.hasNext()) {
            Difference<Node> difference = differences.next();
            if (difference.left() != difference.right()) {
                callHooks(owner, new NodeChange(at, ChangeKind.LIST, before, after, field));
                return;
            }
        }
    }

    private void callHooks(HookTree<ChangeHook> hooks, NodeChange change) {
        if (!hasHookFor(hooks, change.kind()) || (seen != null && seen.covers(change))) {
            return;
        }
        LazyChange lazyChange = new LazyChange(change);
        for (ChangeHook hook : hooks.here()) {
            if (hook.kind() == change.kind() && hook.isOpen()) {
                calls.accept(hook, lazyChange);
            }
        }
    }
}
