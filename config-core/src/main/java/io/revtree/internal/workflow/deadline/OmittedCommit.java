package io.revtree.internal.workflow.deadline;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.tree.walk.NodeWalk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The moves of a commit that counts as not made. They stay if a later commit builds on one of them: undoing half of a move would double
 * or lose the node, and the later change cannot go to the old key, to which its secrets are not bound. They stay together, since moved
 * nodes may refer to each other.
 *
 * @param isRolledBack whether the replay has passed the rollback of the commit
 * @param paths the new paths by the old ones; empty for a commit without moves
 */
record OmittedCommit(
        long sequence,
        boolean isRolledBack,
        TreeSchema schema,
        Tree before,
        Tree after,
        Map<ConfigPath, ConfigPath> paths) {

    /** A reference, wherever it stands in its node. */
    private record Reference(FieldDescriptor field, String text) {}

    OmittedCommit(long sequence, TreeSchema schema, Tree before, Tree after) {
        this(sequence, false, schema, before, after, Moves.between(schema, before, after));
    }

    /** Returns whether a later commit changes a moved node or reuses its old key. Removing its parent does neither. */
    boolean areBuiltOn(Tree earlier, Tree later) {
        return ends().anyMatch(path ->
                !earlier.isSameAt(path, later) && later.exists(path.above().above()));
    }

    /** Returns whether the commit of some later moves builds on these. */
    boolean areBuiltOn(List<OmittedCommit> later) {
        return later.stream().anyMatch(each -> areBuiltOn(each.before, each.after));
    }

    OmittedCommit rolledBack() {
        return new OmittedCommit(sequence, true, schema, before, after, paths);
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
        List<NodePair> changes = new ArrayList<>();
        new NodeWalk(before.context().rootType(), references::canBeIn).between(before, after, changes::add);

        Node root = before.root();
        for (NodePair pair : changes) {
            if (pair.before() != null && pair.after() != null && !references.areKept(pair)) {
                byte[] own = followed(pair.before(), pair.after(), references, newKeys);
                root = pair.place().changedIn(root, pair.place().key(), node -> node.withOwn(own));
            }
        }
        return before.withRoot(root);
    }

    /** Returns the old fields of a node, with those new references that have replaced an old key by its new one. */
    private byte[] followed(Node old, Node now, MarkedFields references, Map<String, Set<String>> newKeys) {
        ValueTypes types = new ValueTypes(before.context().rootType(), list -> null);
        Set<MarkedFields.Value> replaced = new HashSet<>(references.in(old));
        Map<Reference, NestedValue> written = new HashMap<>();
        for (MarkedFields.Value value : references.in(now)) {
            if (!replaced.remove(value)) {
                written.put(
                        new Reference(value.field(), value.text()),
                        NestedValue.of(types, now.message()).at(value.path()));
            }
        }
        Message own = old.message();
        for (MarkedFields.Value value : replaced) {
            for (String key : newKeys.getOrDefault(value.text(), Set.of())) {
                NestedValue next = written.get(new Reference(value.field(), key));
                own = next == null
                        ? own
                        : NestedValue.of(types, own).at(value.path()).replacedBy(next.value());
            }
        }
        return Canonical.encode(old.shape(), own.toByteArray());
    }

    private String key(ConfigPath path) {
        LazyPath place = LazyPath.of(before.context().rootType(), path);
        return place.field().key().reference(Objects.requireNonNull(place.key()));
    }
}
