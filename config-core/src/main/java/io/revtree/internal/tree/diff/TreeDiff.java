package io.revtree.internal.tree.diff;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.DamageLocation;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.util.memory.PagedList;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes between two hashed trees of one context, in path order: a node before those below it, fields by name, children by key.
 * An added or removed subtree has a change for each of its nodes. Equal parts are skipped, and so is everything out of
 * scope, so the cost follows the wanted changes.
 */
public final class TreeDiff {

    /** The open levels, the deepest first. Unlike a recursion, they let a comparison pause after any change. */
    private final Deque<Level<?>> levels = new ArrayDeque<>();

    private TreeDiff() {}

    /** Returns the context by which two trees are compared: that of {@code to}, unless the other schema has more. */
    public static TreeContext commonContext(Tree from, Tree to) {
        NodeType older = from.context().rootType();
        NodeType newer = to.context().rootType();
        return older == newer || newer.covers(older) || !older.covers(newer) ? to.context() : from.context();
    }

    /** Returns every change from one tree to the other, with the own fields of the nodes. */
    public static List<ConfigChange> changes(Tree from, Tree to) {
        return changes(from, to, DiffScope::all, Integer.MAX_VALUE);
    }

    /** Returns the first changes of a place and everything below it. */
    public static List<ConfigChange> changesWithin(Tree from, Tree to, ConfigPath place, int max) {
        return changes(from, to, out -> DiffScope.within(place.segments(), out), max < 0 ? Integer.MAX_VALUE : max);
    }

    /**
     * Returns the first changes in a scope, as {@link PagedList#of} holds them.
     *
     * @param scope returns the scope of the root for a receiver of changes
     */
    public static List<ConfigChange> changes(
            Tree from, Tree to, Function<Consumer<NodeChange>, DiffScope> scope, int max) {
        return PagedList.of(() -> {
            Queue<NodeChange> found = new ArrayDeque<>();
            TreeDiff diff = new TreeDiff();
            diff.enter(ConfigPath.ROOT, scope.apply(found::add), from.root(), to.root());
            return Stream.iterate(found, diff::fills, same -> same)
                    .map(Queue::remove)
                    .limit(max)
                    .map(change -> new PagedList.Element<>(
                            DamageLocation.at(change.path(), change::messageBytes),
                            () -> DamageLocation.at(change.path(), change::toConfigChange)));
        });
    }

    /** Compares until the scope has put a change into a queue. Returns false if there is none left. */
    private boolean fills(Queue<NodeChange> found) {
        while (found.isEmpty() && !levels.isEmpty()) {
            step();
        }
        return !found.isEmpty();
    }

    /** Passes every change from one tree to the other to {@code changes}. */
    public static void between(Tree from, Tree to, Consumer<NodeChange> changes) {
        between(from, to, DiffScope.all(changes));
    }

    /** Passes the changes from one tree to the other to the scopes of their paths, starting with that of the root. */
    public static void between(Tree from, Tree to, DiffScope root) {
        nodes(ConfigPath.ROOT, root, from.root(), to.root());
    }

    static void nodes(ConfigPath path, DiffScope scope, @Nullable Node from, @Nullable Node to) {
        TreeDiff diff = new TreeDiff();
        diff.enter(path, scope, from, to);
        while (!diff.levels.isEmpty()) {
            diff.step();
        }
    }

    /** Compares the own fields of a node, and leaves its children to the next steps. */
    private void enter(ConfigPath path, DiffScope scope, @Nullable Node from, @Nullable Node to) {
        if (from == to || (from != null && to != null && from.isSameAs(to))) {
            return;
        }
        try {
            if (from == null || to == null) {
                scope.accept(new NodeChange(path, from == null ? ChangeKind.ADD : ChangeKind.REMOVE, from, to, null));
            } else if (!from.ownEquals(to)) {
                scope.accept(new NodeChange(path, ChangeKind.UPDATE, from, to, null));
            }
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(path, e);
        }
        push(path, fields(from, to).iterator(), field -> field(path, scope, field, from, to));
    }

    /** The fields of a node, or the children in one of them, that are left to compare. */
    private record Level<T>(ConfigPath node, Iterator<T> parts, Consumer<T> compare) {

        boolean comparesNext() {
            boolean hasNext = parts.hasNext();
            if (hasNext) {
                compare.accept(parts.next());
            }
            return hasNext;
        }
    }

    private <T> void push(ConfigPath node, Iterator<T> parts, Consumer<T> compare) {
        levels.push(new Level<>(node, parts, compare));
    }

    private void step() {
        Level<?> level = levels.element();
        try {
            if (!level.comparesNext()) {
                levels.pop();
            }
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(level.node, e);
        }
    }

    private void field(ConfigPath path, DiffScope scope, ChildField field, @Nullable Node from, @Nullable Node to) {
        Child before = from == null ? null : from.child(field.number());
        Child after = to == null ? null : to.child(field.number());
        @SuppressWarnings("ReferenceEquality") // a shortcut for a shared child
        DiffScope below = before == after ? null : scope.below(field);
        if (below == null) {
            return;
        }
        ConfigPath at = path.field(field.name());
        switch (field.form()) {
            case SINGLE -> enter(at, below, single(before), single(after));
            case KEYED ->
                push(
                        path,
                        children(below, field, container(before), container(after)),
                        child -> child(at, below, field, child));
            case LISTED -> list(at, below, field, from, to);
        }
    }

    private static Iterator<Difference<Node>> children(
            DiffScope scope, ChildField field, @Nullable Container from, @Nullable Container to) {
        String segment = scope.only();
        if (segment == null) {
            return Container.differences(from, to);
        }
        Key key = field.key().parse(segment);
        return key == null
                ? Collections.emptyIterator()
                : List.of(new Difference<Node>(
                                key, from == null ? null : from.get(key), to == null ? null : to.get(key)))
                        .iterator();
    }

    private void child(ConfigPath at, DiffScope scope, ChildField field, Difference<Node> child) {
        String segment = field.key().format(child.key());
        DiffScope below = scope.below(field, segment);
        if (below != null) {
            enter(at.with(segment), below, child.left(), child.right());
        }
    }

    private static void list(ConfigPath at, DiffScope scope, ChildField field, @Nullable Node from, @Nullable Node to) {
        Container before = from == null ? null : from.container(field);
        Container after = to == null ? null : to.container(field);
        boolean same = before == null
                ? after == null
                : after != null && before.stored().isSameAs(after.stored());
        if (!same) {
            scope.accept(new NodeChange(at, ChangeKind.LIST, from, to, field));
        }
    }

    private static @Nullable Node single(@Nullable Child child) {
        return child instanceof Child.Single single ? single.node() : null;
    }

    private static @Nullable Container container(@Nullable Child child) {
        return child instanceof Child.Many many ? many.container() : null;
    }

    /** Returns the child fields that are not empty in either node, by name. */
    private static Iterable<ChildField> fields(@Nullable Node from, @Nullable Node to) {
        Map<String, ChildField> fields = new TreeMap<>(Comparator.naturalOrder());
        addFields(from, fields);
        addFields(to, fields);
        return fields.values();
    }

    private static void addFields(@Nullable Node node, Map<String, ChildField> fields) {
        if (node != null) {
            for (Child child : node.childArray()) {
                ChildField field = node.type().child(child.number());
                if (field != null) {
                    fields.put(field.name(), field);
                }
            }
        }
    }
}
