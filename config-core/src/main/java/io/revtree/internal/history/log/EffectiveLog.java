package io.revtree.internal.history.log;

import io.revtree.ConfigPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.IndexReader;
import io.revtree.internal.tree.diff.ChangeSearch;
import io.revtree.internal.tree.diff.ChangedPathHashes;
import io.revtree.internal.tree.inherit.EffectiveChange;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The test whether a commit changed the effective values at a path or below it. It takes each commit along first parents, newest
 * first. For one walk by one thread.
 *
 * <p>The walk follows the layers of the heirs back in time. It compares two trees only if their schemas differ, or if the index of
 * history allows that the path or one of those layers changed. All heirs at the path are read at its start and at each change of the
 * schema; otherwise only those that a commit concerns.
 */
final class EffectiveLog implements Predicate<CommitObject> {
    private final Repository repository;
    private final IndexReader index;
    private final ConfigPath path;
    private final Tree newest;
    private final NodeSet visible;
    private final Consumer<EffectiveNode> requireLayers;

    /** The layers that the heirs have had since the last change of the schema. */
    private final Set<LazyPath> layers = new HashSet<>();

    /** The {@link ChangedPathHashes} of the path and of all layers so far; empty before the first commit. */
    private final Set<Integer> hashes = new HashSet<>();

    /** The commit at which the present span of the index ends; null until the walk meets one. */
    private @Nullable CommitObject span;

    private LongPredicate mayChange = sequence -> true;
    private @Nullable CommitObject refused;

    /**
     * @param newest a tree whose schema has the path, and all that the commits have
     * @param requireLayers throws if the reader may not see a layer of an heir
     */
    EffectiveLog(
            Repository repository,
            HistoryIndex index,
            ConfigPath path,
            Tree newest,
            NodeSet visible,
            Consumer<EffectiveNode> requireLayers) {
        this.repository = repository;
        this.index = index.reader();
        this.path = path;
        this.newest = newest;
        this.visible = visible;
        this.requireLayers = requireLayers;
    }

    /** Returns the commit that could not be compared because of a hidden layer; null if there was none. */
    @Nullable
    CommitObject refused() {
        return refused;
    }

    @Override
    public boolean test(CommitObject commit) {
        if (hashes.isEmpty()) {
            watch(newest, path, true);
            followAll(commit, commit);
        }
        CommitObject parent = repository.commits().parent(commit);
        boolean isCandidate = mayChange(commit);
        return (isCandidate || parent == null || !parent.schema().equals(commit.schema()))
                && repository.reading(commit, () -> differs(commit, parent));
    }

    private boolean mayChange(CommitObject commit) {
        if (index.isBoundary(commit)) {
            span = commit;
            askIndex();
        }
        return span == null || commit.sequence() <= index.boundaryBelow(span) || mayChange.test(commit.sequence());
    }

    private void askIndex() {
        if (span != null) {
            mayChange = index.mayChange(
                    span, () -> hashes.stream().mapToInt(Integer::intValue).toArray());
        }
    }

    private boolean differs(CommitObject commit, @Nullable CommitObject parent) {
        Tree after = repository.ancestor(commit, newest);
        if (parent == null) {
            return path.isRoot() || differs(after.emptied(), after);
        }
        Tree before = repository.ancestor(parent, newest);
        EffectiveChange change = new EffectiveChange(before, after, layersOf(parent, before), layersOf(commit, after));
        int known = hashes.size();
        if (parent.schema().equals(commit.schema())) {
            change.forEachHeirWithin(path, pair -> follow(change.heirBefore(pair.place()), parent, commit));
        } else {
            layers.clear();
            followAll(parent, commit);
        }
        if (hashes.size() > known) {
            askIndex();
        }
        return differs(change.effectiveBefore(), change.effectiveAfter());
    }

    private boolean differs(Tree before, Tree after) {
        return ChangeSearch.differs(Projection.of(before, visible), Projection.of(after, visible), path);
    }

    private @Nullable EffectiveTree layersOf(CommitObject state, Tree tree) {
        return repository.checks().rules().effective(state.schema(), tree, tree, EffectiveTree.Passing.UNCHANGED);
    }

    private void followAll(CommitObject state, CommitObject compared) {
        Tree tree = repository.ancestor(state, newest);
        EffectiveTree effective = layersOf(state, tree);
        if (effective != null) {
            effective.heirsWithin(Projection.of(tree, visible), path).forEach(heir -> follow(heir, state, compared));
        }
    }

    /** Watches the layers that an heir has in one of the two states of a compared commit. */
    private void follow(@Nullable EffectiveNode heir, CommitObject state, CommitObject compared) {
        if (heir == null || !heir.place().isIn(visible)) {
            return;
        }
        if (!heir.isReadableIn(visible)) {
            refused = compared;
            requireLayers.accept(heir);
        }
        for (LazyPath layer : heir.layers()) {
            if (layers.add(layer)) {
                Tree named = repository.withStoredNames(state, repository.tree(state));
                watch(named, ConfigPath.parse(layer.toString()), false);
            }
        }
    }

    private void watch(Tree tree, ConfigPath place, boolean below) {
        IntStream.of(ChangedPathHashes.affecting(tree, place, below)).forEach(hashes::add);
    }
}
