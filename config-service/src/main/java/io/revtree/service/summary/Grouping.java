package io.revtree.service.summary;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigChange;
import io.revtree.Schema;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeService;
import io.revtree.service.summary.ChangeGroup.Kind;
import io.revtree.store.BlobId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The division of changes into groups. A group takes only what its description tells, so that no edit can hide in one. Used once. */
final class Grouping {

    /** The heap for a group or for a held node, apart from its content. */
    private static final int ENTRY_BYTES = 400;

    private record Numbered(int position, ConfigChange change) {}

    private final TreeService tree;
    private final FirstChanges changes;
    private final MovedPaths paths;

    /** The removals and the additions at and below moved nodes, by their paths. */
    private final Map<String, Numbered> departures = new LinkedHashMap<>();

    private final Map<String, Numbered> arrivals = new HashMap<>();

    /** The groups of moves by their new paths, and the numbers of their references. */
    private final Map<String, ChangeGroup> moves = new LinkedHashMap<>();

    private final Map<String, Integer> references = new HashMap<>();

    private final Map<BlobId, ChangeGroup> equalEdits = new HashMap<>();
    private final Map<Integer, ConfigChange> editsOfMoved = new HashMap<>();
    private final List<ChangeGroup> groups = new ArrayList<>();
    private final BitSet paired = new BitSet();
    private final WorkMemory.Tally memory = new WorkMemory.Tally();

    Grouping(TreeService tree, FirstChanges changes) {
        this.tree = tree;
        this.changes = changes;
        this.paths = new MovedPaths(changes.moves());
    }

    ChangeSummary summary() {
        if (!changes.moves().isEmpty()) {
            forEach(this::collectMoved);
            departures.keySet().forEach(this::openMove);
            departures.forEach(this::pair);
        }
        forEach(this::add);
        moves.forEach((to, move) -> groups.add(
                new ChangeGroup(Kind.MOVE, move.path(), to, references.getOrDefault(to, 0), move.positions())));
        groups.sort(Comparator.comparing(ChangeGroup::kind)
                .thenComparing(group -> group.positions().get(0)));
        return new ChangeSummary(changes.shown(), groups, editsOfMoved);
    }

    private void forEach(Consumer<Numbered> action) {
        int position = 0;
        for (ConfigChange change : changes.shown()) {
            action.accept(new Numbered(position++, change));
        }
    }

    private void collectMoved(Numbered each) {
        String path = each.change.path();
        if (each.change.after() == null && paths.sourceOf(path) != null) {
            departures.put(path, held(each, each.change.before()));
        } else if (each.change.before() == null && paths.isArrival(path)) {
            arrivals.put(path, held(each, each.change.after()));
        }
    }

    private Numbered held(Numbered change, @Nullable Message node) {
        memory.add(heapOf(node));
        return change;
    }

    static long heapOf(@Nullable Message node) {
        return ENTRY_BYTES + (node == null ? 0 : 8L * node.getSerializedSize());
    }

    /** A move to a key that another move vacates has no arrival, and is shown by its single changes. */
    private void openMove(String from) {
        String to = changes.moves().get(from);
        if (to != null && arrivals.containsKey(to)) {
            moves.put(to, new ChangeGroup(Kind.MOVE, from, to, 0, new ArrayList<>()));
        }
    }

    /** Joins the two states of a node that moves. A secret that is sealed anew may have another value, so it is an edit. */
    private void pair(String path, Numbered departure) {
        ChangeGroup move = moves.get(changes.moves().get(paths.sourceOf(path)));
        Numbered arrival = arrivals.get(paths.follow(path));
        if (move == null || arrival == null) {
            return;
        }
        paired.set(departure.position);
        paired.set(arrival.position);
        move.positions().add(departure.position);
        ConfigChange edit = between(departure.change, arrival.change, List.of());
        List<ChangedLeaf> leaves = tree.leaves(edit);
        List<ChangedLeaf> others = leaves.stream()
                .filter(leaf -> countReference(edit, leaf) == null)
                .filter(leaf ->
                        !(path.equals(move.path()) && FollowingLeaves.isKey(schemaOf(edit), leaf, path, edit.path())))
                .toList();
        if (others.isEmpty()) {
            move.positions().add(arrival.position);
        } else {
            editsOfMoved.put(arrival.position, between(departure.change, arrival.change, leaves));
            addEdit(new Numbered(arrival.position, edit), leaves);
        }
    }

    private static ConfigChange between(ConfigChange removal, ConfigChange addition, List<ChangedLeaf> leaves) {
        return new ConfigChange(
                addition.path(),
                addition.kind() == ChangeKind.LIST ? ChangeKind.LIST : ChangeKind.UPDATE,
                removal.before(),
                addition.after(),
                leaves.stream()
                        .map(leaf -> leaf.field().toString().split("[.\\[]", 2)[0])
                        .distinct()
                        .toList());
    }

    private Schema schemaOf(ConfigChange change) {
        return tree.schemaOf(Objects.requireNonNull(change.after()).getDescriptorForType());
    }

    /** Counts a leaf that follows a move, and returns that move; null for any other leaf. */
    private @Nullable ChangeGroup countReference(ConfigChange change, ChangedLeaf leaf) {
        ChangeGroup move = moves.isEmpty() ? null : FollowingLeaves.followedMove(schemaOf(change), leaf, moves);
        if (move != null) {
            references.merge(Objects.requireNonNull(move.to()), 1, Integer::sum);
        }
        return move;
    }

    private void add(Numbered each) {
        ConfigChange change = each.change;
        if (paired.get(each.position)) {
            return;
        } else if (change.before() == null || change.after() == null) {
            addToSubtree(change.before() == null ? Kind.ADD : Kind.REMOVE, each);
            return;
        }
        List<ChangedLeaf> leaves = tree.leaves(change);
        List<ChangeGroup> followed = leaves.stream()
                .map(leaf -> countReference(change, leaf))
                .filter(Objects::nonNull)
                .toList();
        if (!followed.isEmpty() && followed.size() == leaves.size()) {
            followed.get(0).positions().add(each.position);
        } else {
            addEdit(each, leaves);
        }
    }

    /** The nodes of a subtree follow its top. */
    private void addToSubtree(Kind kind, Numbered each) {
        ChangeGroup last = groups.isEmpty() ? null : groups.get(groups.size() - 1);
        ChangeGroup group =
                last != null && last.kind() == kind && each.change.path().startsWith(last.path() + "/")
                        ? last
                        : open(kind, each);
        group.positions().add(each.position);
    }

    private void addEdit(Numbered each, List<ChangedLeaf> leaves) {
        equalEdits
                .computeIfAbsent(editOf(each.change, leaves), first -> open(Kind.UPDATE, each))
                .positions()
                .add(each.position);
    }

    /** Returns a digest that equal edits of different nodes share. */
    static BlobId editOf(ConfigChange change, List<ChangedLeaf> leaves) {
        StringJoiner edit = new StringJoiner("\n");
        edit.add(
                leaves.isEmpty()
                        ? change.path()
                        : Objects.requireNonNull(change.after())
                                .getDescriptorForType()
                                .getFullName());
        edit.add(change.changedFieldPaths().toString());
        for (ChangedLeaf leaf : leaves) {
            edit.add(leaf.path().replace(change.path(), "") + " " + leaf.kind());
            Stream.of(leaf.before(), leaf.after())
                    .forEach(side -> edit.add(side == null ? "" : side.path() + " " + side.json()));
        }
        return hash(edit.toString());
    }

    private ChangeGroup open(Kind kind, Numbered first) {
        ChangeGroup group = new ChangeGroup(kind, first.change.path(), null, 0, new ArrayList<>(1));
        memory.add(ENTRY_BYTES);
        groups.add(group);
        return group;
    }

    private static BlobId hash(String text) {
        try {
            return BlobId.of(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
