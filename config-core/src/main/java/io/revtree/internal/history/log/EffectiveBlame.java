package io.revtree.internal.history.log;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** The commits that have set the effective values of an heir, each in the node that gives it. For one use by one thread. */
public final class EffectiveBlame {

    private final EffectiveNode heir;
    private final CommitObject commit;
    private final Tree tree;
    private final ValueTypes types;
    private final Function<ConfigPath, Blame> blames;

    public EffectiveBlame(
            Repository repository, HistoryIndex index, CommitObject commit, EffectiveNode heir, boolean isFirstParent) {
        TreeSchema schema = repository.schemas().read(commit.schema());
        this.heir = heir;
        this.commit = commit;
        this.tree = repository.withStoredNames(commit, repository.tree(commit));
        this.types = new ValueTypes(tree.context().rootType(), schema::mergeKey, schema.secretFields());
        this.blames = path -> new Blame(repository, index, path, isFirstParent);
    }

    /** Returns the origins of the leaves at or below a place. */
    public List<LeafOrigin> ofLeaves(FieldPath field) {
        FieldPath wanted = NestedValue.of(types, heir.place().type().parse(heir.fields()))
                .at(field)
                .pathByPositions();
        Map<LazyPath, Map<FieldPath, LeafOrigin>> byNode = new HashMap<>();
        List<LeafOrigin> leaves = new ArrayList<>();
        for (EffectiveNode.Origin origin : heir.origins()) {
            String layer =
                    origin.node().equals(heir.place()) ? null : origin.node().toString();
            origin.value().forEachLeaf(leaf -> {
                if (leaf.pathByPositions().startsWith(wanted)) {
                    LeafOrigin there = Objects.requireNonNull(byNode.computeIfAbsent(origin.node(), this::leavesOf)
                            .get(leaf.pathByPositions()));
                    leaves.add(new LeafOrigin(leaf.path(), leaf.pointer(), there.commit(), there.isInexact(), layer));
                }
            });
        }
        return leaves;
    }

    /** Returns the origins of a node's own leaves. The first in a message also stands for the message, which may be inherited empty. */
    private Map<FieldPath, LeafOrigin> leavesOf(LazyPath node) {
        Iterator<LeafOrigin> origins =
                blame(node).ofLeaves(commit, tree, types, FieldPath.NODE).iterator();
        Map<FieldPath, LeafOrigin> byPlace = new HashMap<>();
        NestedValue.of(types, Objects.requireNonNull(node.in(tree)).message()).forEachLeaf(leaf -> {
            LeafOrigin origin = origins.next();
            for (NestedValue place = leaf; place != null; place = place.above()) {
                byPlace.putIfAbsent(place.pathByPositions(), origin);
            }
        });
        return byPlace;
    }

    /** Returns the commits by the names of {@link Blame#of}. A map with entries from several nodes has the newest of their commits. */
    public SortedMap<String, Commit> ofFields() {
        Map<LazyPath, SortedMap<String, Commit>> byNode = new HashMap<>();
        SortedMap<String, Commit> all = new TreeMap<>();
        for (EffectiveNode.Origin origin : heir.origins()) {
            String given = origin.value().path().toString().replace('[', '.') + ".";
            byNode.computeIfAbsent(origin.node(), node -> blame(node).of(commit, tree))
                    .forEach((field, setter) -> {
                        if (given.startsWith(field + ".") || field.startsWith(given)) {
                            all.merge(field, setter, BinaryOperator.maxBy(Comparator.comparing(Commit::time)));
                        }
                    });
        }
        return all;
    }

    private Blame blame(LazyPath node) {
        return blames.apply(ConfigPath.parse(node.toString()));
    }
}
