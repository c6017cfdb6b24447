package io.revtree.internal.workflow.deadline;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.internal.check.rules.Move;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A commit that counts as not made. Its moves stay if a later commit builds on one of them: undoing half of a move would double
 * or lose the node, and the later change cannot go to the old key, to which its secrets are not bound. They stay together, since moved
 * nodes may refer to each other.
 *
 * @param isOpen false once the replay has passed the rollback of the commit, or has made its moves
 * @param paths the new paths by the old ones, for the moves that only the real tree has
 */
record OmittedCommit(
        long sequence, boolean isOpen, TreeSchema schema, Tree before, Tree after, Map<ConfigPath, ConfigPath> paths) {

    /** A reference, wherever it stands in its node. */
    private record Reference(FieldDescriptor field, String text) {}

    OmittedCommit(long sequence, TreeSchema schema, Tree before, Tree after) {
        this(sequence, true, schema, before, after, Moves.between(schema, before, after));
    }

    /** Returns whether a later commit changes a moved node or reuses its old key. Removing its parent does neither. */
    boolean isBuiltOn(Tree earlier, Tree later) {
        return ends().anyMatch(path ->
                !earlier.isSameAt(path, later) && later.exists(path.above().above()));
    }

    /** Returns whether one of some later commits builds on the moves. */
    boolean isBuiltOn(List<OmittedCommit> later) {
        return later.stream().anyMatch(each -> isBuiltOn(each.before, each.after));
    }

    OmittedCommit closed(boolean keepsMoves) {
        return new OmittedCommit(sequence, false, schema, before, after, keepsMoves ? paths : Map.of());
    }

    /** Returns the tree that the commit would have made with nothing but its moves. */
    Tree alone() {
        Tree tree = withFollowingReferences();
        for (ConfigPath path : ends().toList()) {
            tree = tree.restore(path, after);
        }
        return tree.hash();
    }

    /** Returns the old and the new paths, without those below a moved node. */
    Stream<ConfigPath> ends() {
        return paths.entrySet().stream()
                .filter(move -> move.getKey().above().equals(move.getValue().above()))
                .flatMap(move -> Stream.of(move.getKey(), move.getValue()));
    }

    private Tree withFollowingReferences() {
        Map<String, Set<String>> newKeys = new HashMap<>();
        paths.forEach((from, to) ->
                newKeys.computeIfAbsent(key(from), first -> new HashSet<>()).add(key(to)));
        MarkedFields references = new MarkedFields(
                before.context().rootType(), schema.references().keySet());
        Move move = new Move(before);
        new NodeWalk(before.context().rootType(), references::canBeIn)
                .between(before, after, pair -> follow(move, pair, references, newKeys));
        return move.applyTo(before);
    }

    /** Adds those new references of a node to a move that have replaced an old key by its new one. */
    private static void follow(Move move, NodePair pair, MarkedFields references, Map<String, Set<String>> newKeys) {
        if (pair.before() == null || pair.after() == null || references.areKept(pair)) {
            return;
        }

        Set<MarkedFields.Value> replaced = new HashSet<>(references.in(pair.before()));
        Set<Reference> written = new HashSet<>();
        for (MarkedFields.Value value : references.in(pair.after())) {
            if (!replaced.remove(value)) {
                written.add(new Reference(value.field(), value.text()));
            }
        }
        for (MarkedFields.Value value : replaced) {
            for (String key : newKeys.getOrDefault(value.text(), Set.of())) {
                if (written.contains(new Reference(value.field(), key))) {
                    move.set(pair.place(), value.path(), key);
                }
            }
        }
    }

    private String key(ConfigPath path) {
        LazyPath place = LazyPath.of(before.context().rootType(), path);
        return place.field().key().reference(Objects.requireNonNull(place.key()));
    }
}
