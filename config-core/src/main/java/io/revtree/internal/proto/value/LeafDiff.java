package io.revtree.internal.proto.value;

import static io.revtree.internal.util.align.CommonSubsequence.NONE;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.ChangedLeaf.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Comparison of two versions of a node down to their smallest differences. Lists are aligned by {@link ElementAlignment}, so an inserted
 * element is one difference, and not one for each element behind it.
 */
public final class LeafDiff {

    private final List<ChangedLeaf> leaves = new ArrayList<>();

    private LeafDiff() {}

    /** Returns the differences of a changed node or list of children, in the order of the JSON; none for an added or removed node. */
    public static List<ChangedLeaf> of(ValueTypes types, ConfigChange change) {
        if (change.before() == null || change.after() == null) {
            return List.of();
        }
        LeafDiff diff = new LeafDiff();
        ConfigPath path = ConfigPath.parse(change.path());
        NestedValue before = NestedValue.of(types, change.before());
        NestedValue after = NestedValue.of(types, change.after());
        if (change.kind() == ChangeKind.LIST) {
            diff.node(path.above(), typeAt(types.root(), path.above()), before, after, true);
        } else {
            diff.node(path, typeAt(types.root(), path), before, after, false);
            diff.addReencoded(change, before, after);
        }
        return List.copyOf(diff.leaves);
    }

    /** Returns the type of the node at a path; null if the schema has no such place. */
    private static @Nullable NodeType typeAt(NodeType root, ConfigPath path) {
        NodeType type = root;
        for (int i = 0; i < path.segments().size(); i++) {
            ChildField field = type.child(path.segments().get(i));
            if (field == null) {
                return null;
            }
            i += field.isContainer() ? 1 : 0;
            type = field.type();
        }
        return type;
    }

    /** Names the changed fields of a node without any difference, whose bytes alone differ. */
    private void addReencoded(ConfigChange change, NestedValue before, NestedValue after) {
        if (!leaves.isEmpty()) {
            return;
        }
        for (NestedValue field : after.parts()) {
            if (change.changedFieldPaths().stream().anyMatch(path -> (path + ".").startsWith(field.key() + "."))) {
                add(change.path(), Kind.REENCODED, before.at(field.path()), field);
            }
        }
    }

    private void add(String node, Kind kind, @Nullable NestedValue before, @Nullable NestedValue after) {
        leaves.add(new ChangedLeaf(node, kind, before, after));
    }

    /** Compares two nodes. Their messages can hold children, which count only in a container without keys. */
    private void node(
            ConfigPath path, @Nullable NodeType type, NestedValue before, NestedValue after, boolean withChildren) {
        if (type == null || !(after.structure() instanceof MessageFields)) {
            values(path.toString(), before, after);
            return;
        }
        members(before, after, (old, now) -> {
            ChildField child = type.child(either(old, now).key().toString());
            if (child == null) {
                values(path.toString(), old, now);
            } else if (withChildren) {
                children(path.field(child.name()), child, old, now);
            }
        });
    }

    private void children(
            ConfigPath path, ChildField field, @Nullable NestedValue before, @Nullable NestedValue after) {
        if (!field.isContainer()) {
            child(path, field.type(), before, after);
            return;
        }
        ListElements old = elements(before, after);
        ListElements now = elements(after, before);
        Function<NestedValue, String> segment = child -> field.key().isPosition()
                ? Integer.toString(child.position())
                : field.key()
                        .format(field.key()
                                .keyOf(
                                        ((Message) Objects.requireNonNull(child.value())).toByteArray(),
                                        path.toString()));
        ElementAlignment alignment = field.key().isPosition()
                ? ElementAlignment.of(old, now)
                : ElementAlignment.byKeys(
                        old.all(),
                        now.all(),
                        old.all().stream().map(segment).toList(),
                        now.all().stream().map(segment).toList());
        aligned(
                old,
                now,
                alignment,
                (from, to) -> add(path.with(segment.apply(to)).toString(), Kind.MOVED, from.asNode(), to.asNode()),
                (from, to) -> child(path.with(segment.apply(either(from, to))), field.type(), from, to));
    }

    private void child(ConfigPath path, NodeType type, @Nullable NestedValue before, @Nullable NestedValue after) {
        if (before != null && after != null) {
            node(path, type, before.asNode(), after.asNode(), true);
        } else if (before != null) {
            add(path.toString(), Kind.REMOVED, before.asNode(), null);
        } else if (after != null) {
            add(path.toString(), Kind.ADDED, null, after.asNode());
        }
    }

    /** Returns the elements of a list that may be absent; the other side tells its type. */
    private static ListElements elements(@Nullable NestedValue list, @Nullable NestedValue other) {
        return (ListElements) Objects.requireNonNull(
                (list == null ? Objects.requireNonNull(other).unset() : list).structure());
    }

    private void values(String node, @Nullable NestedValue before, @Nullable NestedValue after) {
        if (before == null || after == null) {
            NestedValue only = either(before, after);
            // The first element of a list is inserted like any later one.
            for (NestedValue each : only.isWholeList() ? only.parts() : List.of(only)) {
                add(
                        node,
                        before == null ? Kind.ADDED : Kind.REMOVED,
                        before == null ? null : each,
                        after == null ? null : each);
            }
            return;
        }
        Descriptor type = after.messageType();
        boolean isAny = type != null && type.getFullName().equals(Parts.ANY);
        if (isAny && before.content().equals(after.content())) {
            return;
        }
        Parts old = before.structure();
        Parts now = after.structure();
        int found = leaves.size();
        if (old == null || now == null || !old.form().equals(now.form())) {
            if (!before.content().equals(after.content())) {
                add(node, before.json().equals(after.json()) ? Kind.REENCODED : Kind.CHANGED, before, after);
            }
        } else if (old instanceof ListElements oldList && now instanceof ListElements newList) {
            aligned(
                    oldList,
                    newList,
                    ElementAlignment.of(oldList, newList),
                    (from, to) -> add(node, Kind.MOVED, from, to),
                    (from, to) -> values(node, from, to));
        } else {
            members(before, after, (from, to) -> values(node, from, to));
        }
        if (isAny && leaves.size() == found) {
            add(node, Kind.REENCODED, before, after);
        }
    }

    /** Two versions of a part, at least one of which exists. */
    @FunctionalInterface
    private interface Versions {
        void compare(@Nullable NestedValue before, @Nullable NestedValue after);
    }

    /** Passes on the members of two messages in the order of their numbers, or those of two maps with the removed ones last. */
    private static void members(NestedValue before, NestedValue after, Versions action) {
        Map<Object, NestedValue> old = new LinkedHashMap<>();
        before.parts().forEach(part -> old.put(part.key(), part));
        Map<Object, NestedValue> now = new LinkedHashMap<>();
        after.parts().forEach(part -> now.put(part.key(), part));
        List<NestedValue> all = new ArrayList<>(after.parts());
        before.parts().stream().filter(part -> !now.containsKey(part.key())).forEach(all::add);
        if (all.size() > now.size() && after.structure() instanceof MessageFields) {
            all.sort(Comparator.comparingInt(part ->
                    part.field() == null ? Integer.MAX_VALUE : part.field().getNumber()));
        }
        all.forEach(part -> action.compare(old.get(part.key()), now.get(part.key())));
    }

    /** Passes on the elements that may differ in the new order, with each removed one where it was. */
    private static void aligned(
            ListElements before,
            ListElements after,
            ElementAlignment alignment,
            BiConsumer<NestedValue, NestedValue> moved,
            Versions action) {
        List<NestedValue> old = before.all();
        List<NestedValue> now = after.all();
        int next = 0;
        for (int position = 0; position <= now.size(); position++) {
            for (; next < old.size() && (alignment.isRemoved(next) || alignment.isMoved(next)); next++) {
                if (alignment.isRemoved(next)) {
                    action.compare(old.get(next), null);
                }
            }
            if (position == now.size()) {
                return;
            }
            int from = alignment.oldPosition(position);
            if (from == NONE) {
                action.compare(null, now.get(position));
                continue;
            }
            if (alignment.isMoved(from)) {
                moved.accept(old.get(from), now.get(position));
            } else {
                next = from + 1;
            }
            if (!alignment.isKnownEqual(from)) {
                action.compare(old.get(from), now.get(position));
            }
        }
    }

    private static NestedValue either(@Nullable NestedValue before, @Nullable NestedValue after) {
        return after != null ? after : Objects.requireNonNull(before);
    }
}
