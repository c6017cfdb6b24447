package io.revtree.internal.commit.branch;

import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.hooks.Guard;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Function;

/** The part of a commit with a deadline that other commits do not have: its preconditions and its record. */
public interface DeadlineGuard {
    /** Stands for the sequence of a rollback that may still come. */
    long UNDECIDED = Long.MAX_VALUE;

    /** Returns the update that a commit with a deadline makes of another one; throws if that one cannot have a deadline. */
    BranchUpdate admit(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update);

    /** Makes a commit with a deadline, by a function that commits any attempt. */
    Draft commit(Branch branch, CommitInfo info, CommitAttempt attempt, Function<CommitAttempt, Draft> commit);

    /** Returns the undecided commits of a branch that have merged a commit or one of its ancestors. A plain merge of it confirms them. */
    List<CommitObject> waitingMerges(Branch branch, BranchHead head, CommitObject merged);

    /** Returns the commits among the first parents of a head that can still be rolled back. */
    List<CommitObject> undecided(Branch branch, CommitObject head);

    /**
     * Refuses a write if a rollback would then keep the secrets that it only reseals.
     *
     * @param sealed the tree that the write would store
     */
    void admitResealing(
            Branch branch, BranchHead head, BranchUpdate update, Sealing sealing, Tree sealed, BlobId schema);

    /** Returns the rollbacks that may follow a commit with a schema on a head. */
    Guard.Rollbacks possibleRollbacks(Branch branch, BranchHead head, BlobId schema);

    /**
     * Returns the sequences of a head's commits that are undecided, or that came after such a one and were rolled back.
     *
     * @param head a head that was read before this call
     * @return for each commit the sequence of its rollback, or {@link #UNDECIDED} if the head does not have one
     */
    NavigableMap<Long, Long> rollbacks(String branch, CommitObject head);
}
