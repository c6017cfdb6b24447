package io.revtree.tree;

import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.prolly.Difference;
import io.revtree.prolly.MapEntry;
import io.revtree.schema.ChildField;
import io.revtree.schema.Key;
import io.revtree.schema.NodeType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The changes between two sealed trees of one context, in path order: a node before those below it, fields by name, children by key.
 * An added or removed subtree has a change for each of its nodes. Equal parts are skipped, and so is everything out of
 * scope, so the cost follows the wanted changes.
 */
public final class TreeDiff {

    private TreeDiff() {}

    /** Returns the context by which two trees are compared: that of {@code to}, unless the other schema has more. */
    public static TreeContext commonContext(Tree from, Tree to) {
        NodeType older = from.context().rootType();
        NodeType newer = to.context().rootType();
        return older == newer || newer.covers(older) || !older.covers(newer) ? to.context() : from.context();
    }

    /** Returns every change from one tree to the other, with the own fields of the nodes. */
    public static List<ConfigChange> changes(Tree from, Tree to) {
        List<ConfigChange> changes = new ArrayList<>();
        between(from, to, change -> changes.add(change.toConfigChange()));
        return changes;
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
        try {
            differing(path, scope, from, to);
        } catch (CorruptObjectException e) {
            throw DamageLocation.at(path, e);
        }
    }

    private static void differing(ConfigPath path, DiffScope scope, @Nullable Node from, @Nullable Node to) {
        if (from == to || (from != null && to != null && from.isSameAs(to))) {
            return;
        }
        if (from == null || to == null) {
            scope.accept(new NodeChange(path, from == null ? ChangeKind.ADD : ChangeKind.REMOVE, from, to, null));
        } else if (!from.ownEquals(to)) {
            scope.accept(new NodeChange(path, ChangeKind.UPDATE, from, to, null));
        }
        for (ChildField field : fields(from, to)) {
            Child before = from == null ? null : from.child(field.number());
            Child after = to == null ? null : to.child(field.number());
            DiffScope below = before == after ? null : scope.below(field);
            if (below == null) {
                continue;
            }
            ConfigPath at = path.field(field.name());
            switch (field.form()) {
                case SINGLE -> nodes(at, below, single(before), single(after));
                case KEYED -> children(at, below, field, container(before), container(after));
                case LISTED -> list(at, below, field, from, to);
            }
        }
    }

    private static void children(
            ConfigPath at, DiffScope scope, ChildField field, @Nullable Container from, @Nullable Container to) {
        String segment = scope.only();
        if (segment != null) {
            Key key = field.key().parse(segment);
            if (key != null) {
                child(at, scope, field, key, from == null ? null : from.get(key), to == null ? null : to.get(key));
            }
            return;
        }
        if (from == null || to == null) {
            Container only = from == null ? to : from;
            if (only == null) {
                return;
            }
            Iterator<MapEntry<Node>> entries = only.entries(null);
            while (entries.hasNext()) {
                MapEntry<Node> entry = entries.next();
                child(
                        at,
                        scope,
                        field,
                        entry.key(),
                        from == null ? null : entry.value(),
                        to == null ? null : entry.value());
            }
            return;
        }
        Iterator<Difference<Node>> differences = Container.differences(from, to);
        while (differences.hasNext()) {
            Difference<Node> difference = differences.next();
            child(at, scope, field, difference.key(), difference.left(), difference.right());
        }
    }

    private static void child(
            ConfigPath at, DiffScope scope, ChildField field, Key key, @Nullable Node from, @Nullable Node to) {
        String segment = field.key().format(key);
        DiffScope below = scope.below(field, segment);
        if (below != null) {
            nodes(at.with(segment), below, from, to);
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
