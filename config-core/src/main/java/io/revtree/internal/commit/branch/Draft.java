package io.revtree.internal.commit.branch;

import io.revtree.CommitId;
import io.revtree.CommitOutcome;
import io.revtree.internal.tree.object.ObjectBatch;
import org.jspecify.annotations.Nullable;

/**
 * A commit that is not published yet, or the finding that there is none to publish.
 *
 * @param base the head that the draft is based on
 * @param next the head after the draft; the base itself when nothing changes or the attempt refuses the base
 * @param batch the new objects of the commit
 * @param forward whether the draft is a fast-forward to an existing commit
 * @param refusal the exception with which the attempt refuses the base; null if it does not
 */
public record Draft(
        BranchHead base,
        BranchHead next,
        ObjectBatch batch,
        boolean forward,
        @Nullable RuntimeException refusal) {

    static Draft unchanged(BranchHead head) {
        return new Draft(head, head, new ObjectBatch(), false, null);
    }

    static Draft refused(BranchHead head, RuntimeException refusal) {
        return new Draft(head, head, new ObjectBatch(), false, refusal);
    }

    /** Returns whether the draft moves the branch. */
    boolean moves() {
        return next != base;
    }

    /** Returns the effect that the draft had on the branch, once it has landed. */
    public CommitOutcome outcome() {
        CommitOutcome.Kind moved = forward ? CommitOutcome.Kind.FAST_FORWARDED : CommitOutcome.Kind.COMMITTED;
        return new CommitOutcome(
                moves() ? moved : CommitOutcome.Kind.UNCHANGED,
                next.commit().commit(),
                new CommitId(base.commit().id()));
    }
}
