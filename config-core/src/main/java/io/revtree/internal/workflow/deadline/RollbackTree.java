package io.revtree.internal.workflow.deadline;

import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.MergePolicy;
import io.revtree.PrunedRevisionException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.MergeSettings;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The tree that a branch would have without the change of one commit, the target. {@link RollbackCursor} makes one for a head. Not
 * thread-safe.
 *
 * <p>A revert is not enough. Suppose the target has changed a VLAN from 1 to 2, so that a revert writes 1:
 *
 * <ul>
 *   <li>Later commits have set 3, and then 2 again. That 2 is somebody's choice, and must stay.
 *   <li>The 1 came from a commit that has replaced 0, and was rolled back meanwhile. Then the VLAN must return to 0.
 * </ul>
 *
 * <p>So history is replayed twice, with the target and without it, and the difference of the two results is applied to the head. Both
 * replays skip the commits that were rolled back, and their rollbacks. Any other commit wins its conflicts with a {@link Replay}, unless it
 * is an upgrade of the schema, which only seals secrets anew. {@link ResealingWrite} refuses the writes that would win by a resealing.
 *
 * <p>Commits are read only where the history index cannot rule them out. A commit costs a merge only if it touches a place at which a
 * replay differs from the real tree.
 */
final class RollbackTree implements RollbackCursor.Result {

    /**
     * The commits that a replay may leave out. The sets hold sequences.
     *
     * @param alongside later commits that are left out together with the target
     * @param rolledBack the commits that were rolled back earlier
     * @param rollbacks the commits that rolled them back
     */
    record Omissions(CommitObject target, Set<Long> alongside, Set<Long> rolledBack, Set<Long> rollbacks) {

        boolean contains(long sequence) {
            return sequence == target.sequence()
                    || alongside.contains(sequence)
                    || rolledBack.contains(sequence)
                    || rollbacks.contains(sequence);
        }
    }

    private final Repository repository;
    private final Branch branch;
    private final BlobId schema;
    private final Omissions omissions;

    /** All types of the schema, even those that the program lacks, so that all fields merge one by one. */
    private final TreeContext types;

    private final SecretMerge merger;

    /** The sequences of the commits that both replays have skipped. */
    private final Set<Long> skipped = new HashSet<>();

    private final Listing overwritten = new Listing();
    private CommitObject reached;
    private Replay withoutTarget;

    /** Null if no other commit was rolled back, since the real tree is that replay then. */
    private @Nullable Replay withTarget;

    /** The change of the target itself; null until the replay has passed it. */
    private @Nullable Replay targetChange;

    private RollbackTree(
            Repository repository,
            Branch branch,
            BlobId schema,
            Omissions omissions,
            FirstParentHistory history,
            CommitObject oldest) {
        this.repository = repository;
        this.branch = branch;
        this.schema = schema;
        this.omissions = omissions;
        this.types = repository.storedContext(schema);
        // With a key, the list of overwritten places would tell a writer whether a guess equals the old secret.
        SecretMerge usual = repository.merger(schema, CommitKeys.NONE);
        this.merger = new SecretMerge(
                new MergeSettings(MergePolicy.FIELDS, usual.settings().schema()),
                usual.secrets(),
                CommitKeys.NONE,
                List::of);
        Tree start = history.tree(oldest, types);
        this.reached = oldest;
        this.withoutTarget = new Replay(merger, start, start);
        this.withTarget = omissions.rolledBack.isEmpty() ? null : withoutTarget;
    }

    /**
     * Replays the commits after {@code oldest}.
     *
     * @param batchEnds the newest commit of each batch, in the order of history
     * @throws PrunedRevisionException if the target is not among them
     */
    static RollbackTree replayed(
            Repository repository,
            Branch branch,
            BlobId schema,
            Omissions omissions,
            FirstParentHistory history,
            CommitObject oldest,
            List<CommitObject> batchEnds) {
        RollbackTree tree = new RollbackTree(repository, branch, schema, omissions, history, oldest);
        tree.replay(history, oldest, batchEnds);
        if (tree.targetChange == null) {
            throw new PrunedRevisionException("commit " + omissions.target.id() + " is not on branch '" + branch.name()
                    + "', or its parent was pruned; restore the wanted values, and confirm it");
        }
        return tree;
    }

    /** Continues the replay with further batches, none of which has a rollback that the omissions lack. */
    void replay(FirstParentHistory history, CommitObject oldest, List<CommitObject> batchEnds) {
        reached = oldest;
        for (CommitObject newest : batchEnds) {
            replayBatch(history, reached.sequence(), newest);
            reached = newest;
        }
    }

    @Override
    public CommitObject reached() {
        return reached;
    }

    /** Returns the places of the target's change that later commits have overwritten. They stay as they are. */
    Listing overwritten() {
        return overwritten;
    }

    /** Returns the result of the rollback, given the tree of the {@link #reached} commit. Both have the types of the schema. */
    Tree rolledBack(Tree now) {
        return rolledBack(now, withTarget, withoutTarget);
    }

    /** Returns the result that the rollback would have if one more commit changed that tree. */
    Tree rolledBackAfter(Tree now, Tree changed) {
        return rolledBack(
                changed,
                withTarget == null ? null : withTarget.following(now, changed, conflict -> MergeChoice.OURS),
                withoutTarget.following(now, changed, conflict -> MergeChoice.OURS));
    }

    /** Returns whether one more commit, which changes that tree, would overwrite a place of the target's change. */
    boolean isOverwrittenBy(Tree now, Tree changed) {
        AtomicBoolean isOverwritten = new AtomicBoolean();
        Replay _ = withoutTarget.following(now, changed, conflict -> {
            if (isOfTarget(conflict)) {
                isOverwritten.set(true);
            }
            return MergeChoice.OURS;
        });
        return isOverwritten.get();
    }

    private Tree rolledBack(Tree now, @Nullable Replay with, Replay without) {
        // Only what an earlier rollback has left can conflict here: the edit of a hook, or a resealed secret.
        Tree replayed = with == null
                ? without.at(now)
                : without.carried(with.at(now), without.at(now), now, conflict -> MergeChoice.THEIRS);
        // Old secrets take the texts that a resealing has given them since.
        return repository
                .merger(schema, CommitKeys.NONE, branch.head().commit())
                .carried(now, replayed);
    }

    /** Returns the result of the rollback for the head that was {@link #reached}, with that head's types. */
    Tree treeFor(BranchHead head) {
        Tree next = rolledBack(branch.treeOf(head, types));
        try {
            return next.in(head.tree().context(), branch.head().tree());
        } catch (SchemaMismatchException e) {
            // The rollback changes children whose types the program lacks. Its trees can only link stored ones.
            writeAhead(next);
            return next.in(head.tree().context());
        }
    }

    /** Writes the new objects of a tree. A collection that could delete them changes the head, so that the commit is drafted again. */
    private void writeAhead(Tree tree) {
        ObjectBatch batch = repository.newBatch();
        tree.collectNew(branch.head().tree().in(types), batch);
        repository.store().limits().cut(batch.blobs()).forEach(repository.store()::writeBlobs);
    }

    /** Replays the commits above a sequence, up to the end of their batch. */
    private void replayBatch(FirstParentHistory history, long lowest, CommitObject newest) {
        LongPredicate mayTouch = history.index().mayChange(newest, this::differingPathHashes);
        if (LongStream.rangeClosed(lowest + 1, newest.sequence()).noneMatch(mayTouch.or(omissions::contains))) {
            return;
        }
        List<CommitObject> line = history.downTo(newest, lowest);
        List<Integer> steps = IntStream.range(1, line.size()).boxed().toList();

        // The changes of all commits are read in one go. The answers hold until a commit alters the replay, and the
        // index answers from then on.
        Replay prefetchedFor = withoutTarget;
        var prefetched = repository
                .reader()
                .together(
                        steps,
                        i -> mayTouch.test(line.get(i).sequence())
                                && touchesDifference(history, line.get(i - 1), line.get(i)));
        LongPredicate mayTouchNow = mayTouch;
        for (int i : steps) {
            Replay before = withoutTarget;
            boolean isCandidate = before == prefetchedFor
                    ? !Boolean.FALSE.equals(prefetched.get(i - 1))
                    : mayTouchNow.test(line.get(i).sequence());
            replayCommit(history, line.get(i - 1), line.get(i), isCandidate);
            if (withoutTarget != before) {
                mayTouchNow = history.index().mayChange(newest, this::differingPathHashes);
            }
        }
    }

    private int[] differingPathHashes() {
        return IntStream.concat(withoutTarget.hashes(), withTarget == null ? IntStream.empty() : withTarget.hashes())
                .toArray();
    }

    /** @param mayTouch false if the commit is known not to {@linkplain #touchesDifference touch the difference} */
    private void replayCommit(FirstParentHistory history, CommitObject parent, CommitObject commit, boolean mayTouch) {
        // If commits 5 and 6 were pruned, the step from 4 to 7 has their changes too. It cannot be left out.
        boolean isSingle = parent.sequence() == commit.sequence() - 1;
        boolean isTarget = isSingle && commit.id().equals(omissions.target.id());
        boolean isSkippedByBoth =
                isSingle && (omissions.rolledBack.contains(commit.sequence()) || skipped.contains(commit.rollsBack()));
        boolean isLeftOut =
                isTarget || isSkippedByBoth || (isSingle && omissions.alongside.contains(commit.sequence()));
        if (!isLeftOut && !(mayTouch && touchesDifference(history, parent, commit))) {
            return;
        }
        Tree before = history.tree(parent, types);
        Tree after = history.tree(commit, types);
        // Ours is the side of the commit.
        MergeChoice winner = commit.isSchemaUpgrade() ? MergeChoice.THEIRS : MergeChoice.OURS;
        if (isSkippedByBoth) {
            skipped.add(commit.sequence());
        }
        if (isTarget) {
            targetChange = new Replay(merger, after, before);
        }
        if (withTarget != null) {
            withTarget = isSkippedByBoth
                    ? withTarget.skipping(before, after, commit)
                    : withTarget.following(before, after, conflict -> winner);
        }
        withoutTarget = isLeftOut
                ? withoutTarget.skipping(before, after, commit)
                : withoutTarget.following(before, after, conflict -> {
                    if (winner == MergeChoice.OURS) {
                        listIfOfTarget(conflict, commit);
                    }
                    return winner;
                });
    }

    private boolean isOfTarget(Conflict conflict) {
        return targetChange != null && targetChange.isMetBy(conflict);
    }

    private void listIfOfTarget(Conflict conflict, CommitObject winner) {
        if (isOfTarget(conflict)) {
            overwritten.add((conflict.path() + " " + conflict.field()).strip() + " ("
                    + CommitObject.shortId(winner.id()) + " by " + winner.author() + ")");
        }
    }

    /** Returns whether a commit changes a place at which either replay differs from the real tree. */
    private boolean touchesDifference(FirstParentHistory history, CommitObject parent, CommitObject commit) {
        Replay without = withoutTarget;
        Replay with = withTarget;
        AtomicBoolean touches = new AtomicBoolean();
        TreeDiff.between(history.tree(parent, types), history.tree(commit, types), (NodeChange change) -> {
            if (without.isMetBy(change) || (with != null && with.isMetBy(change))) {
                touches.set(true);
            }
        });
        return touches.get();
    }
}
