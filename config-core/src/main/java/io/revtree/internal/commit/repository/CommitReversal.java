package io.revtree.internal.commit.repository;

import io.revtree.CommitId;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The opposite of the changes of some commits, as a function of a tree. The commits are undone newest first, each by a three-way merge
 * with the result so far. Nothing is written. Thread-safe.
 */
public final class CommitReversal {

    /** The limit on the commits of one revert. Other writers of the branch wait while these are merged. */
    private static final int COMMITS_MAX = 100;

    private final Repository repository;

    /** The reversed patches, newest first. */
    private final List<CommitPatch> patches;

    private CommitReversal(Repository repository, List<CommitPatch> patches) {
        this.repository = repository;
        this.patches = patches;
    }

    /**
     * Reads the changes of commits, which may come in any order and more than once. Throws as {@link CommitPatch#of} and
     * {@link #checkCount} do.
     */
    public static CommitReversal of(Repository repository, Collection<CommitObject> commits) {
        checkCount(commits.size());
        TreeSet<CommitObject> distinct = new TreeSet<>(Commits.NEWEST_FIRST);
        distinct.addAll(commits);
        return new CommitReversal(
                repository,
                distinct.stream()
                        .map(commit -> CommitPatch.of(repository, commit).reversed())
                        .toList());
    }

    /**
     * Checks the number of commits that a revert names.
     *
     * @throws IllegalArgumentException if it is 0, or above {@link #COMMITS_MAX}
     */
    public static void checkCount(int count) {
        if (count == 0) {
            throw new IllegalArgumentException("the revert names no commit; name at least one");
        }
        if (count > COMMITS_MAX) {
            throw new IllegalArgumentException("a revert takes at most " + COMMITS_MAX + " commits, not " + count
                    + "; revert them in parts, the newest first, or use restore");
        }
    }

    /** Returns the commits, each once, newest first. */
    public List<CommitObject> commits() {
        return patches.stream().map(CommitPatch::commit).toList();
    }

    /**
     * Undoes the commits in the tree of a head. The parameters are those of {@link CommitPatch#applyTo}.
     *
     * @throws MergeConflictException if conflicts are left; with several commits, each conflict names its commit
     * @throws io.revtree.RejectedChangeException if the result would {@linkplain RevertedMoves hide a move}
     * @throws io.revtree.SchemaMismatchException if the schema of the head cannot take a value
     */
    public Tree applyTo(
            Tree head, BlobId schema, CommitObject stored, CommitKeys keys, Function<Conflict, MergeChoice> decide) {
        if (patches.size() == 1) {
            return patches.get(0).applyTo(head, schema, stored, keys, decide);
        }
        RevertedMoves moves = new RevertedMoves(repository, schema, stored);
        List<Conflict> left = new ArrayList<>();
        Tree tree = head;
        for (CommitPatch patch : patches) {
            CommitId id = new CommitId(patch.commit().id());
            Tree next = patch.applyTo(tree, schema, stored, keys, found -> decideOrList(found, id, decide, left))
                    .hash();
            moves.add(patch.commit(), tree, next);
            tree = next;
        }
        if (!left.isEmpty()) {
            throw new MergeConflictException(ThreeWayMerge.inPathOrder(left, head));
        }
        moves.refuseHidden(head, tree);
        return tree;
    }

    /** An undecided conflict keeps our side, so that the conflicts of older commits are found too. */
    private static MergeChoice decideOrList(
            Conflict found, CommitId commit, Function<Conflict, MergeChoice> decide, List<Conflict> left) {
        Conflict conflict = new Conflict(
                found.path(), found.field(), found.base(), found.ours(), found.theirs(), found.values(), commit);
        MergeChoice choice = decide.apply(conflict);
        if (choice != MergeChoice.LEAVE) {
            return choice;
        }
        left.add(conflict);
        return MergeChoice.OURS;
    }
}
