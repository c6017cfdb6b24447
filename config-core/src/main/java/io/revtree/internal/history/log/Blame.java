package io.revtree.internal.history.log;

import io.revtree.Commit;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.proto.value.LeafSet;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commit that last set each own field or leaf of a node, by going back through the commits that changed the node. A merge
 * commit did not set a field that one of its parents has with the same value; if both have it, the first parent is
 * followed. For a change by a pruned commit, the first commit after it that is kept is named.
 * For a single use by one thread.
 */
public final class Blame {

    private final Repository repository;
    private final PathLog log;
    private final ConfigPath path;
    private final boolean isFirstParent;

    /**
     * Creates the blame of a node.
     *
     * @param isFirstParent whether only first parents are followed, so that a merge is named for the values it brought
     */
    public Blame(Repository repository, HistoryIndex index, ConfigPath path, boolean isFirstParent) {
        this.log = new PathLog(repository, index, path);
        this.repository = repository;
        this.path = path;
        this.isFirstParent = isFirstParent;
    }

    /** The values of one version of the node whose commit is not found yet. */
    interface Open {

        /** Returns whether no value is left. */
        boolean isEmpty();

        /** Removes the values that an earlier version has too, and returns them as values of that version. */
        Open takeSame(Node before);

        /** Records that a commit has set all values that are left. */
        void assign(Commit commit);
    }

    /**
     * The search along one line of first parents.
     *
     * @param changes the commits further back that changed the own fields of the node, at least the one that created it
     * @param open the values whose commit is among them, or behind one of them that is a merge
     */
    private record Line(PathChanges changes, Open open) {}

    /**
     * Returns the commit that set each field, by the name of the field. Unset fields are left out.
     *
     * @param newest the commit to start at
     * @param tree the tree of that commit
     */
    public SortedMap<String, Commit> of(CommitObject newest, Tree tree) {
        SortedMap<String, Commit> blame = new TreeMap<>();
        Node node = tree.find(path);
        if (node == null) {
            tree.read(path, 0);
        } else {
            search(newest, tree, OpenFields.of(node, blame));
        }
        return blame;
    }

    /**
     * Returns the commit that set each leaf at or below a field path, in the order of the node's JSON.
     *
     * @param newest the commit to start at
     * @param tree the tree of that commit
     * @param types the types of that tree
     */
    public List<LeafOrigin> ofLeaves(CommitObject newest, Tree tree, ValueTypes types, FieldPath field) {
        Node node = tree.find(path);
        if (node == null) {
            tree.read(path, 0);
            return List.of();
        }
        NestedValue value = NestedValue.of(types, node.message());
        List<NestedValue> leaves = new ArrayList<>();
        if (!value.parts().isEmpty() || !field.equals(FieldPath.NODE)) {
            value.at(field).forEachLeaf(leaves::add);
        }
        Commit[] commits = new Commit[leaves.size()];
        search(newest, tree, new OpenLeaves(types, value, LeafSet.of(leaves), commits));
        return IntStream.range(0, commits.length)
                .mapToObj(i -> new LeafOrigin(
                        leaves.get(i).path(),
                        leaves.get(i).pointer(),
                        commits[i],
                        repository.commits().cuts().hasLostParent(commits[i], isFirstParent),
                        null))
                .toList();
    }

    private void search(CommitObject newest, Tree tree, Open all) {
        Deque<Line> lines = new ArrayDeque<>(List.of(new Line(log.ownChanges(newest, tree), all)));
        while (!lines.isEmpty()) {
            Line line = lines.pop();
            CommitObject commit = line.changes().next();
            CommitObject firstParent = line.changes().parent();
            for (CommitObject parent : parents(commit)) {
                Node before = line.open().isEmpty() ? null : nodeIn(parent, newest, tree);
                Open same = before == null ? null : line.open().takeSame(before);
                if (same != null && !same.isEmpty()) {
                    lines.push(
                            new Line(parent.equals(firstParent) ? line.changes() : log.ownChanges(parent, tree), same));
                }
            }
            line.open().assign(commit.commit());
        }
    }

    /** Returns the node in an ancestor as the migrations since have converted it, so that no migration is blamed. */
    private @Nullable Node nodeIn(CommitObject ancestor, CommitObject newest, Tree tree) {
        Node node = repository.ancestor(ancestor, tree).find(path);
        ForwardConversion conversion = repository.conversions().between(ancestor.schema(), newest.schema());
        return node == null || conversion == null ? node : conversion.ownFields(tree, path, node, effect -> {});
    }

    private List<CommitObject> parents(CommitObject commit) {
        if (!isFirstParent) {
            return repository.commits().parents(commit);
        }
        CommitObject first = repository.commits().parent(commit);
        return first == null ? List.of() : List.of(first);
    }

    /**
     * Leaves whose commit is not found yet.
     *
     * @param commits receives the commit of each leaf, by its number
     */
    @SuppressWarnings("ArrayRecordComponent") // shared and filled, never compared
    private record OpenLeaves(ValueTypes types, NestedValue node, LeafSet leaves, Commit[] commits) implements Open {

        @Override
        public boolean isEmpty() {
            return leaves.isEmpty();
        }

        @Override
        public Open takeSame(Node before) {
            NestedValue earlier = NestedValue.of(types, before.message());
            return new OpenLeaves(types, earlier, leaves.takeSame(earlier, node), commits);
        }

        @Override
        public void assign(Commit commit) {
            leaves.forEach(number -> commits[number] = commit);
        }
    }
}
