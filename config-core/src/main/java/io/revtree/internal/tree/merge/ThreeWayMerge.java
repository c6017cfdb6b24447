package io.revtree.internal.tree.merge;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.MergePolicy;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.wire.DeepContent;
import io.revtree.internal.proto.wire.FieldMerge;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.proto.wire.FirstDocument;
import io.revtree.internal.tree.node.Child;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.prolly.Difference;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.diff3.ListMerge;
import io.revtree.internal.util.memory.WorkMemory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge of two trees. A change of one side alone is taken; equal changes and equal removals count as one. Own
 * fields merge as {@link FieldMerge} describes, or as a whole if the policy or the type is ATOMIC. Keyed containers
 * merge key by key. A container without keys, and a child field that the schema does not know, are one value each.
 * With deep merges, a container without keys merges by its children as {@link ListMerge} describes.
 *
 * <p>Conflicts are: a field changed differently, a node changed or extended on one side and removed on the other, and a
 * node added on both sides with different content. All of them are found, and the caller can decide each: a choice for
 * a node that one side lacks is for everything below it. Equal parts are skipped, so the cost follows the changes.
 *
 * <p>For trees b, x and y: merge(b, b, x) = x, merge(b, x, b) = x, merge(b, x, x) = x. merge(b, x, y) and merge(b, y,
 * x) have the same result, or conflicts at the same places.
 *
 * <p>After criss-cross merges there are several bases. The result is then the one on which the merges with each single
 * base agree. A place conflicts if one of these merges has a conflict there, or two of them differ. One pass decides
 * that: a value that differs on the two sides merges cleanly only if every base agrees with the same side; otherwise
 * its parts are compared, if all sides have it. So neither the result nor the places of conflicts depend on the order
 * of the bases; only the base shown in a conflict is that of the first.
 */
public final class ThreeWayMerge {

    /** Leaves every conflict. */
    public static final Function<Conflict, MergeChoice> UNDECIDED = conflict -> MergeChoice.LEAVE;

    private static final Pattern POSITION = Pattern.compile("\\[(\\d+)]");

    // The heap for the edit of one child and for one conflict, without their nodes.
    private static final int EDIT_BYTES = 200;
    private static final int CONFLICT_BYTES = 1_000;

    private final MergeSettings settings;

    /** Null unless merges are deep. */
    private final @Nullable DeepContent deep;

    private final Function<Conflict, MergeChoice> decide;
    private final List<Conflict> conflicts = new ArrayList<>();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    /** The path of the last conflict, whose nodes further conflicts there share. */
    private String lastConflict = "";

    private boolean overlaps;

    private ThreeWayMerge(MergeSettings settings, Function<Conflict, MergeChoice> decide) {
        this.settings = settings;
        this.deep = settings.schema().isDeepMerge()
                ? new DeepContent(settings.schema().deepTypes())
                : null;
        this.decide = decide;
    }

    /**
     * Result of a merge.
     *
     * @param tree the merged tree, which is not hashed; at conflicts it has the side that was merged into
     * @param conflicts the conflicts that are left, in path order
     * @param overlaps true if both sides changed the own fields of one node, one container without keys, or a node that is absent somewhere.
     *     Otherwise they have no change in common
     */
    public record Merged(Tree tree, List<Conflict> conflicts, boolean overlaps) {

        /** Returns the merged tree, or throws {@link MergeConflictException} with all conflicts. */
        public Tree orThrow() {
            if (!conflicts.isEmpty()) {
                throw new MergeConflictException(conflicts);
            }
            return tree;
        }
    }

    /**
     * Merges {@code theirs} into {@code ours}. The base and ours must be hashed. Theirs need not be: applying a few
     * unhashed edits directly to ours costs less than hashing them and finding them again.
     */
    public static Merged of(Tree base, Tree ours, Tree theirs, MergeSettings settings) {
        return of(List.of(base), ours, theirs, settings, UNDECIDED);
    }

    /**
     * Merges {@code theirs} into {@code ours}, with one base or several, which are in the store. The result has the
     * schema of {@code ours}.
     *
     * @param decide called once for each conflict
     */
    public static Merged of(
            List<Tree> bases, Tree ours, Tree theirs, MergeSettings settings, Function<Conflict, MergeChoice> decide) {
        if (bases.isEmpty()) {
            throw new IllegalArgumentException("a merge needs a base");
        }
        ours.keepSchema();
        theirs.keepSchema();
        ThreeWayMerge merge = new ThreeWayMerge(settings, decide);
        TreeContext context = ours.context();
        Node root = merge.node(
                ConfigPath.ROOT,
                each(bases, base -> base.in(context).root()),
                ours.root(),
                theirs.in(context, bases.get(0)).root());
        return new Merged(
                ours.withRoot(Objects.requireNonNull(root)), inPathOrder(merge.conflicts, ours), merge.overlaps);
    }

    /** Returns conflicts in the order in which diffs list changes. */
    public static List<Conflict> inPathOrder(Collection<Conflict> conflicts, Tree tree) {
        return conflicts.stream()
                .sorted(Comparator.comparing((Conflict conflict) -> ConfigPath.parse(conflict.path()), tree.pathOrder())
                        .thenComparing(conflict -> inNumberOrder(conflict.field())))
                .toList();
    }

    /** Returns a text by which {@code routes[9]} comes before {@code routes[10]}. */
    private static String inNumberOrder(String field) {
        return POSITION.matcher(field)
                .replaceAll(position -> "[" + (char) ('0' + position.group(1).length()) + "$1]");
    }

    /** Lets the caller decide the conflict of a whole node. */
    private MergeChoice choice(ConfigPath path, @Nullable Node base, @Nullable Node ours, @Nullable Node theirs) {

        return choice(new Conflict(path.toString(), "", message(base), message(ours), message(theirs)));
    }

    /** Lets the caller decide a conflict, and keeps it if it is left. */
    MergeChoice choice(Conflict conflict) {
        memory.add(CONFLICT_BYTES + (conflict.path().equals(lastConflict) ? 0 : nodeBytes(conflict)));
        lastConflict = conflict.path();
        MergeChoice choice = Objects.requireNonNull(
                decide.apply(conflict),
                () -> "the function that decides conflicts returned null for " + conflict.path());
        if (choice == MergeChoice.LEAVE) {
            conflicts.add(conflict);
        }
        return choice;
    }

    private static long nodeBytes(Conflict conflict) {
        return Stream.of(conflict.base(), conflict.ours(), conflict.theirs())
                .mapToLong(node -> node == null ? 0 : WorkMemory.ofMessage(node.getSerializedSize()))
                .sum();
    }

    /** Merges a node that may be absent on any side. */
    @Nullable
    Node node(ConfigPath path, List<? extends @Nullable Node> bases, @Nullable Node ours, @Nullable Node theirs) {
        if (allSame(bases, theirs)) {
            return ours;
        }
        if (same(ours, theirs)) {
            overlaps = true;
            return ours;
        }
        if (allSame(bases, ours)) {
            return theirs;
        }
        List<Node> baseValues = bases.stream()
                .filter(Objects::nonNull)
                .map(Objects::requireNonNull)
                .toList();
        if (baseValues.size() < bases.size() || ours == null || theirs == null) {
            if (theirs != null && !theirs.isHashed()) {
                return node(path, bases, ours, theirs.hash()); // once hashed, it may turn out to equal a base or ours
            }
            return whole(path, bases, ours, theirs);
        }
        NodeConflicts places = new NodeConflicts(settings.schema(), path, baseValues.get(0), ours, theirs);
        Node merged = own(path, places, baseValues, ours, theirs);
        for (int number : childNumbers(baseValues, ours, theirs)) {
            merged = child(path, places, number, baseValues, ours, theirs, merged);
        }
        return merged;
    }

    /** Merges a node that a base or a side lacks, and that both sides have changed. */
    private @Nullable Node whole(
            ConfigPath path, List<? extends @Nullable Node> bases, @Nullable Node ours, @Nullable Node theirs) {
        overlaps = true;
        if (deep != null) {
            Reencodings contents = new Reencodings(deep);
            if (ours != null && theirs != null && contents.isSame(ours, theirs)) {
                return either(ours, theirs);
            }
            if (bases.stream().allMatch(base -> contents.isSame(base, theirs))) {
                return ours;
            }
            if (bases.stream().allMatch(base -> contents.isSame(base, ours))) {
                return theirs;
            }
        }
        return choice(path, bases.get(0), ours, theirs) == MergeChoice.THEIRS ? theirs : ours;
    }

    /** Returns one of two hashed encodings of a node, the same one if they are swapped. */
    static Node either(Node one, Node other) {
        return one.id().compareTo(other.id()) <= 0 ? one : other;
    }

    private static boolean allSame(List<? extends @Nullable Node> bases, @Nullable Node side) {
        for (Node base : bases) {
            if (!same(base, side)) {
                return false;
            }
        }
        return true;
    }

    private static boolean same(@Nullable Node one, @Nullable Node other) {
        return one == other || (one != null && other != null && one.isSameAs(other));
    }

    private Node own(ConfigPath path, NodeConflicts places, List<Node> bases, Node ours, Node theirs) {
        if (bases.stream().allMatch(theirs::ownEquals)) {
            return ours;
        }
        if (bases.stream().allMatch(ours::ownEquals)) {
            return ours.withOwn(theirs.own());
        }
        overlaps = true;
        if (ours.ownEquals(theirs)) {
            return ours;
        }
        if (settings.policy() == MergePolicy.ATOMIC
                || ours.type().isAtomic()
                || mayBeOtherDocuments(bases, ours, theirs)) {
            if (deep != null && isOwnSame(ours, theirs)) {
                return Arrays.compare(ours.own(), theirs.own()) <= 0 ? ours : ours.withOwn(theirs.own());
            }
            if (isOwnSame(ours, theirs) || bases.stream().allMatch(base -> isOwnSame(base, theirs))) {
                return ours;
            }
            if (bases.stream().allMatch(base -> isOwnSame(base, ours))) {
                return ours.withOwn(theirs.own());
            }
            return choice(path, bases.get(0), ours, theirs) == MergeChoice.THEIRS ? ours.withOwn(theirs.own()) : ours;
        }
        byte[] merged = FieldMerge.of(
                        ours.shape(),
                        deep,
                        each(bases, Node::own),
                        ours.own(),
                        theirs.own(),
                        place -> choice(places.inField(place)))
                .own();
        return ours.withOwn(merged);
    }

    private boolean mayBeOtherDocuments(List<Node> bases, Node ours, Node theirs) {
        for (Node base : bases) {
            if (FirstDocument.mayHaveMoved(ours.shape(), deep, base.own(), ours.own())
                    || FirstDocument.mayHaveMoved(ours.shape(), deep, base.own(), theirs.own())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the own fields of both have the same values, even if they were written with different schemas.
     */
    private boolean isOwnSame(Node one, Node other) {
        return deep != null
                ? new Reencodings(deep).isOwnSame(one, other)
                : Fields.changedPaths(one.shape(), one.own(), other.own()).isEmpty();
    }

    private static Set<Integer> childNumbers(List<Node> bases, Node ours, Node theirs) {
        Set<Integer> numbers = new TreeSet<>();
        bases.forEach(base -> addChildNumbers(base, numbers));
        addChildNumbers(ours, numbers);
        addChildNumbers(theirs, numbers);
        return numbers;
    }

    private static void addChildNumbers(Node node, Set<Integer> numbers) {
        node.children().forEach(child -> numbers.add(child.number()));
    }

    /** Merges one child field into {@code merged}, which has the content of {@code ours} there. */
    private Node child(
            ConfigPath path, NodeConflicts places, int number, List<Node> bases, Node ours, Node theirs, Node merged) {
        ChildField field = ours.type().child(number);
        if (field == null || field.form() == ChildField.Form.LISTED) {
            return value(path, places, number, field, bases, ours, theirs, merged);
        }
        ConfigPath at = path.field(field.name());
        if (field.form() == ChildField.Form.KEYED) {
            Container mine = ours.containerOrEmpty(field);
            List<Container> baseValues = each(bases, base -> base.containerOrEmpty(field));
            Container other = theirs.containerOrEmpty(field);
            Iterator<Difference<Node>> edits = baseValues.size() == 1 ? other.editsUpon(baseValues.get(0)) : null;
            Container all = edits == null
                    ? children(at, field, baseValues, mine, other.hash())
                    : edited(at, field, mine, edits);
            return all == mine ? merged : merged.with(field, all);
        }
        Node mine = ours.single(field);
        Node all = node(at, singles(bases, field), mine, theirs.single(field));
        if (all == mine) {
            return merged;
        }
        return all == null ? merged.without(number) : merged.with(field, all);
    }

    private static List<@Nullable Node> singles(List<Node> bases, ChildField field) {
        List<@Nullable Node> singles = new ArrayList<>(bases.size());
        for (Node base : bases) {
            singles.add(base.single(field));
        }
        return singles;
    }

    /** Merges a container without keys, or a child field that the schema does not know. */
    private Node value(
            ConfigPath path,
            NodeConflicts places,
            int number,
            @Nullable ChildField field,
            List<Node> bases,
            Node ours,
            Node theirs,
            Node merged) {
        Child mine = ours.child(number);
        Child other = Child.settled(theirs.child(number));
        if (bases.stream().allMatch(base -> Child.isSame(base.child(number), other))) {
            return merged;
        }
        boolean isOursUnchanged = bases.stream().allMatch(base -> Child.isSame(base.child(number), mine));
        overlaps |= !isOursUnchanged;
        if (Child.isSame(mine, other)) {
            return merged;
        }
        if (!isOursUnchanged && deep != null && field != null) {
            Container their = other instanceof Child.Many many ? many.container() : theirs.containerOrEmpty(field);
            ChildListMerge list = new ChildListMerge(
                    this,
                    places,
                    path.field(field.name()),
                    field,
                    settings.schema().mergeKey(field.descriptor()));
            return merged.with(
                    field,
                    list.of(
                            deep,
                            each(bases, base -> base.containerOrEmpty(field)),
                            ours.containerOrEmpty(field),
                            their));
        }
        if (isOursUnchanged || choice(places.inChildren(number, field)) == MergeChoice.THEIRS) {
            return other == null ? merged.without(number) : merged.with(other);
        }
        return merged;
    }

    /**
     * Merges a keyed container. Changes of theirs alone are applied to ours; changes on both sides merge child by
     * child.
     */
    private Container children(
            ConfigPath at, ChildField field, List<Container> bases, Container ours, Container theirs) {
        if (bases.stream().allMatch(ours::isHashedAs)) {
            return theirs.isHashedAs(ours) ? ours : theirs;
        }
        Changes mine = new Changes(bases.get(0), ours);
        List<Changes> others = each(bases, base -> new Changes(base, theirs));
        Container merged = ours;
        EditOwner owner = new EditOwner();
        for (Difference<Node> change = Changes.first(others); change != null; change = Changes.first(others)) {
            Key key = change.key();
            Node their = change.right();
            List<@Nullable Node> baseValues = new ArrayList<>(bases.size());
            for (Changes other : others) {
                Difference<Node> there = other.take(key);
                baseValues.add(there == null ? their : there.left());
            }
            Difference<Node> ourChange = mine.take(key);
            Node our = ourChange == null ? baseValues.get(0) : ourChange.right();
            Node now = ourChange == null && allSame(baseValues, our)
                    ? their
                    : node(at.with(field.key().format(key)), baseValues, our, their);
            merged = replaced(merged, key, our, now, owner);
        }
        return merged;
    }

    /** Applies the unhashed edits of theirs to ours, child by child. */
    private Container edited(ConfigPath at, ChildField field, Container ours, Iterator<Difference<Node>> edits) {
        Container merged = ours;
        EditOwner owner = new EditOwner();
        while (edits.hasNext()) {
            Difference<Node> edit = edits.next();
            Key key = edit.key();
            Node our = ours.get(key);
            Node now = same(edit.left(), our)
                    ? edit.right()
                    : node(at.with(field.key().format(key)), Collections.singletonList(edit.left()), our, edit.right());
            merged = replaced(merged, key, our, now, owner);
        }
        return merged;
    }

    private Container replaced(
            Container container, Key key, @Nullable Node before, @Nullable Node after, EditOwner owner) {
        if (before == after) {
            return container;
        }
        memory.add(EDIT_BYTES + (after == null ? 0 : after.heapBytes()));
        if (after == null) {
            return container.remove(key, owner);
        }
        return before == null ? container.insert(key, after, owner) : container.replace(key, after, owner);
    }

    private static <A, B> List<B> each(List<A> bases, Function<A, B> part) {
        return bases.stream().map(part).toList();
    }

    private static @Nullable Message message(@Nullable Node node) {
        return node == null ? null : node.message();
    }
}
