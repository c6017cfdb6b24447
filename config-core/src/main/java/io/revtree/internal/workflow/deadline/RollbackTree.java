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
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.history.index.IndexReader;
import io.revtree.internal.tree.diff.NodeChange;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.MergeSettings;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.object.ObjectBatch;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The tree of a branch without the change of one commit. Not thread-safe.
 *
 * <p>A revert is not enough. It would undo a value that somebody has set away and back again, and return to a value whose own commit
 * was rolled back. So history is replayed:
 *
 * <ol>
 *   <li>Go back to the parent of the commit, and further to that of each commit that was rolled back on the way.
 *   <li>Go forward again. Skip the commits that were rolled back and those that did so. Each other commit wins where it meets the
 *       difference that this leaves, unless it only seals secrets anew.
 *   <li>Do that twice, with the commit and without it. The difference of the two results is applied to the head.
 * </ol>
 *
 * <p>History is taken in batches, the smallest spans of its index. Commits are read only where the index cannot rule them out, and only
 * one that meets the difference costs a merge.
 */
final class RollbackTree {
    private final Repository repository;
    private final HistoryIndex history;
    private final Branch branch;
    private final CommitObject target;
    private final BlobId schema;
    private final TreeContext types;
    private final SecretMerge merger;

    /** The sequences of the commits that were rolled back. */
    private final Set<Long> rolledBack = new HashSet<>();

    /** The sequences of the commits that did so. */
    private final Set<Long> rollbacks = new HashSet<>();

    /** The sequences of later commits that are left out together with the target. */
    private final Set<Long> alongside = new HashSet<>();

    private final Set<Long> skipped = new HashSet<>();
    private final Listing stays = new Listing();
    private Map<BlobId, BranchHead> drafts = Map.of();
    private Commits commits;

    /** The newest commit that was replayed; null before the first walk. */
    private @Nullable CommitObject reached;

    private @Nullable CommitObject done;
    private @Nullable Replay with;
    private @Nullable Replay without;

    /** The change of the commit itself. */
    private @Nullable Replay own;

    /**
     * Prepares for heads with a schema. Its types are used even if the program lacks some, so that all fields merge one by one.
     *
     * @param later the commits after the target that are left out too, to foresee the result of several rollbacks
     */
    RollbackTree(
            Repository repository,
            HistoryIndex history,
            Branch branch,
            CommitObject target,
            List<CommitObject> later,
            BlobId schema) {
        later.forEach(commit -> alongside.add(commit.sequence()));
        this.repository = repository;
        this.history = history;
        this.branch = branch;
        this.target = target;
        this.schema = schema;
        this.types = repository.storedContext(schema);
        this.commits = repository.commits();
        // With a key, the list of what stays would tell a writer whether a guess equals the old secret.
        SecretMerge usual = repository.merger(schema, CommitKeys.NONE);
        this.merger = new SecretMerge(
                new MergeSettings(MergePolicy.FIELDS, usual.settings().schema()),
                usual.secrets(),
                CommitKeys.NONE,
                List::of);
    }

    /**
     * Replays history up to a head, which may be a draft. Returns false if that takes a new instance: the head has another schema, does
     * not follow the last one, or another commit was rolled back in between.
     */
    boolean advanceTo(BranchHead head) {
        return head.commit().schema().equals(schema) && replayTo(head.commit());
    }

    /** Does the same for a head whose schema may be older. */
    boolean replayTo(CommitObject head) {
        drafts = branch.unpublishedHeads();
        commits = repository.commits().with(branch.unpublished());
        CommitObject from = reached;
        if (from != null && !commits.isFirstParentAncestor(from, head)) {
            return false;
        }
        if (done != null) {
            return true;
        }

        // 1. Go back, and keep the newest commit of each batch.
        List<CommitObject> batches = new ArrayList<>();
        long start = from == null ? target.sequence() - 1 : from.sequence();
        CommitObject first = head;
        IndexReader index = history.reader();
        while (first.sequence() > start) {
            long floor = index.boundaryBelow(first);
            BlobId below = floor >= start ? index.skipIfNoRollbacks(first) : null;
            CommitObject far = below == null ? null : commits.find(below);
            List<CommitObject> line = far != null ? List.of(far, first) : line(first, Math.max(floor, start));
            for (CommitObject commit : line) {
                if (commit.rollsBack() == target.sequence()) {
                    done = commit;
                    reached = commit;
                    return true;
                } else if (commit.rollsBack() > 0 && commit.sequence() > start) {
                    if (from != null) {
                        return false;
                    }
                    rollbacks.add(commit.sequence());
                    rolledBack.add(commit.rollsBack());
                    start = Math.min(start, commit.rollsBack() - 1);
                }
            }
            if (line.size() == 1) {
                break; // all older commits were pruned
            }
            batches.add(first);
            first = line.get(0);
        }
        // 2. Go forward.
        if (from == null) {
            Tree tree = tree(first);
            without = new Replay(merger, tree, tree);
            with = rolledBack.isEmpty() ? null : without;
        }
        reached = first;
        Collections.reverse(batches);
        batches.forEach(newest -> replayUntil(newest, index));
        if (own == null) {
            throw new PrunedRevisionException("commit " + target.id() + " is not on branch '" + branch.name()
                    + "', or its parent was pruned; restore the wanted values, and confirm it");
        }
        return true;
    }

    /** Returns the sequence up to which history is replayed. */
    long sequence() {
        return Objects.requireNonNull(reached).sequence();
    }

    /** Returns the commit that has rolled the target back already; null if there is none. */
    @Nullable
    CommitObject done() {
        return done;
    }

    /** Returns the places at which later commits have changed the target's change. */
    Listing stays() {
        return stays;
    }

    /** Replays a change that would follow the last head. */
    void follow(Tree before, Tree after) {
        with = with == null ? null : with.following(before, after, conflict -> MergeChoice.OURS);
        without = Objects.requireNonNull(without).following(before, after, conflict -> MergeChoice.OURS);
    }

    /** Returns the result of the rollback for the tree up to which history is replayed. Both have the types of the schema. */
    Tree rolledBack(Tree now) {
        Replay replay = Objects.requireNonNull(without);
        // A conflict here is with what an earlier rollback has left: the edit of a hook, or a secret that was sealed
        // anew.
        Tree replayed = with == null
                ? replay.at(now)
                : replay.carried(with.at(now), replay.at(now), now, conflict -> MergeChoice.THEIRS);
        // Old secrets take the texts that a resealing has given them since.
        return repository
                .merger(schema, CommitKeys.NONE, branch.head().commit())
                .carried(now, replayed);
    }

    /** Returns the tree for the head of the last {@link #advanceTo}, with that head's types. */
    Tree treeFor(BranchHead head) {
        Tree next = rolledBack(branch.treeOf(head, types));
        try {
            return next.in(head.tree().context(), branch.head().tree());
        } catch (SchemaMismatchException e) {
            // The program lacks changed children, and can hold such ones only from the store.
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

    /** Returns a commit and its first parents down to a sequence, or to the nearest kept one below it; the oldest first. */
    private List<CommitObject> line(CommitObject newest, long lowest) {
        List<CommitObject> line = new ArrayList<>();
        Iterator<CommitObject> back = commits.firstParents(newest, lowest, newest.sequence() - lowest + 1);
        do {
            line.add(back.next());
        } while (line.get(line.size() - 1).sequence() > lowest && back.hasNext());
        Collections.reverse(line);
        return line;
    }

    private void replayUntil(CommitObject newest, IndexReader index) {
        long lowest = Objects.requireNonNull(reached).sequence();
        reached = newest;
        LongPredicate mayMeet = index.mayChange(newest, this::hashes);
        if (LongStream.rangeClosed(lowest + 1, newest.sequence()).noneMatch(mayMeet.or(this::mayBeOmitted))) {
            return;
        }
        List<CommitObject> line = line(newest, lowest);
        // The changes of a batch are read together. Their verdicts hold until a commit alters the difference.
        List<Integer> steps = IntStream.range(1, line.size()).boxed().toList();
        Replay judgedBy = without;
        var verdicts = repository
                .reader()
                .together(steps, i -> mayMeet.test(line.get(i).sequence()) && meets(line.get(i - 1), line.get(i)));
        LongPredicate mayMeetNow = mayMeet;
        for (int i : steps) {
            Replay before = without;
            replay(
                    line.get(i - 1),
                    line.get(i),
                    without == judgedBy
                            ? !Boolean.FALSE.equals(verdicts.get(i - 1))
                            : mayMeetNow.test(line.get(i).sequence()));
            mayMeetNow = without == before ? mayMeetNow : index.mayChange(newest, this::hashes);
        }
    }

    private boolean mayBeOmitted(long sequence) {
        return sequence == target.sequence()
                || alongside.contains(sequence)
                || rolledBack.contains(sequence)
                || rollbacks.contains(sequence);
    }

    private int[] hashes() {
        return IntStream.concat(
                        Objects.requireNonNull(without).hashes(), with == null ? IntStream.empty() : with.hashes())
                .toArray();
    }

    private void replay(CommitObject parent, CommitObject commit, boolean mayMeet) {
        // A commit behind pruned ones stands for these too, so it cannot be left out.
        boolean isWhole = parent.sequence() == commit.sequence() - 1;
        boolean isTarget = isWhole && commit.id().equals(target.id());
        boolean isSkipped = isWhole && (rolledBack.contains(commit.sequence()) || skipped.contains(commit.rollsBack()));
        boolean isLeftOut = isTarget || isSkipped || (isWhole && alongside.contains(commit.sequence()));
        if (!isLeftOut && !(mayMeet && meets(parent, commit))) {
            return;
        }
        Tree before = tree(parent);
        Tree after = tree(commit);
        MergeChoice winner = commit.isSchemaUpgrade() ? MergeChoice.THEIRS : MergeChoice.OURS;
        if (isSkipped) {
            skipped.add(commit.sequence());
        }
        if (isTarget) {
            own = new Replay(merger, after, before);
        }
        if (with != null) {
            with = isSkipped ? with.skipping(before, after, commit) : with.following(before, after, conflict -> winner);
        }
        Replay replay = Objects.requireNonNull(without);
        without = isLeftOut
                ? replay.skipping(before, after, commit)
                : replay.following(
                        before, after, conflict -> winner == MergeChoice.OURS ? stay(conflict, commit) : winner);
    }

    private MergeChoice stay(Conflict conflict, CommitObject commit) {
        if (own != null && own.isMetBy(conflict)) {
            stays.add((conflict.path() + " " + conflict.field()).strip() + " ("
                    + commit.id().toString().substring(0, 12) + " by " + commit.author() + ")");
        }
        return MergeChoice.OURS;
    }

    private boolean meets(CommitObject parent, CommitObject commit) {
        Replay one = Objects.requireNonNull(without);
        Replay other = with;
        AtomicBoolean meets = new AtomicBoolean();
        TreeDiff.between(tree(parent), tree(commit), (NodeChange change) -> {
            if (one.isMetBy(change) || (other != null && other.isMetBy(change))) {
                meets.set(true);
            }
        });
        return meets.get();
    }

    private Tree tree(CommitObject commit) {
        BranchHead draft = drafts.get(commit.id());
        return draft == null ? Tree.load(types, commit.root(), commit.schema()) : branch.treeOf(draft, types);
    }
}
