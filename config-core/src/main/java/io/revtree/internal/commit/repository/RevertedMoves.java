package io.revtree.internal.commit.repository;

import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.RejectedChangeException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The check that a revert of several commits hides no move. A reconciler takes a move that it does not recognise for a removal, and its
 * driver may then wipe the device.
 *
 * <p>Suppose commits 1 and 2 edit {@code /a}, and commit 3 moves it to {@code /b}. A revert of 1 and 3 removes {@code /b}, and adds an
 * {@code /a} that equals neither {@code /b} nor any earlier {@code /a}. Reconcilers recognise a move only in these two ways. Not thread-safe.
 */
final class RevertedMoves {

    /** Reconcilers search 200 commits for an earlier state. Half of that is left for merges and for concurrent commits. */
    private static final int SEARCHED_MAX = 100;

    /** The undoing of one commit, with the paths from which and to which it may move nodes. */
    private record UndoneCommit(CommitObject commit, Set<ConfigPath> ends) {}

    private final Repository repository;
    private final TreeSchema schema;
    private final CommitObject stored;
    private final List<UndoneCommit> steps = new ArrayList<>();

    /** @param stored the newest stored commit of the branch */
    RevertedMoves(Repository repository, BlobId schema, CommitObject stored) {
        this.repository = repository;
        this.schema = repository.schemas().read(schema);
        this.stored = stored;
    }

    /** Notes the hashed trees before and after the undoing of the next older commit. */
    void add(CommitObject commit, Tree before, Tree after) {
        Set<ConfigPath> ends = new HashSet<>();
        Moves.between(schema, before, after).forEach((from, to) -> ends.addAll(List.of(from, to)));
        // A merge or a revert can have moved and edited a node, which only the history shows.
        Map<ConfigPath, List<NodeChange>> siblings = new HashMap<>();
        TreeDiff.between(before, after, (NodeChange change) -> {
            if (change.kind() == ChangeKind.ADD || change.kind() == ChangeKind.REMOVE) {
                siblings.computeIfAbsent(change.path().above(), _ -> new ArrayList<>())
                        .add(change);
            }
        });
        siblings.forEach((parent, changes) -> {
            if (changes.stream().map(NodeChange::kind).distinct().count() > 1 && after.isContainer(parent)) {
                changes.forEach(change -> ends.add(change.path()));
            }
        });
        steps.add(new UndoneCommit(commit, ends));
    }

    /** Throws {@link RejectedChangeException} unless each end of a move is unchanged, removed, or added in a recognisable state. */
    void refuseHidden(Tree head, Tree result) {
        if (steps.stream().allMatch(step -> step.ends.isEmpty())) {
            return;
        }
        Set<ConfigPath> alike = Set.copyOf(Moves.between(schema, head, result).values());
        List<Tree> earlier = new ArrayList<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            UndoneCommit step = steps.get(i);
            addStateBefore(step.commit, result, earlier);
            for (ConfigPath path : step.ends) {
                if (!result.exists(path) || result.isSameAt(path, head)) {
                    continue;
                }
                if (head.exists(path)
                        || !(alike.contains(path) || earlier.stream().anyMatch(old -> result.isSameAt(path, old)))) {
                    // The refusal names no path, since the caller may lack the right to read it.
                    throw new RejectedChangeException(
                            "/",
                            "commit " + step.commit.id() + " has moved or replaced a node, and in one revert with the"
                                    + " other commits a reconciler could take a move for a removal; revert the commits"
                                    + " one by one, the newest first");
                }
            }
        }
    }

    /** Adds the tree before a commit to a list, if the search of a reconciler reaches it. */
    private void addStateBefore(CommitObject commit, Tree like, List<Tree> states) {
        Commits commits = repository.commits();
        if (stored.sequence() - commit.sequence() < SEARCHED_MAX && commits.isFirstParentAncestor(commit, stored)) {
            states.add(repository.ancestor(commits.ancestor(commit, commit.sequence() - 1), like));
        }
    }
}
