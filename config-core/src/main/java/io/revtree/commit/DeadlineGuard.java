package io.revtree.commit;

import io.revtree.history.CommitInfo;
import io.revtree.history.CommitObject;
import java.util.List;
import java.util.function.Function;

/** The part of a commit with a deadline that other commits do not have: its preconditions and its record. */
public interface DeadlineGuard {
    /** Returns the update that a commit with a deadline makes of another one; throws if that one cannot have a deadline. */
    BranchUpdate admit(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update);

    /** Makes a commit with a deadline, by a function that commits any attempt. */
    Draft commit(Branch branch, CommitInfo info, CommitAttempt attempt, Function<CommitAttempt, Draft> commit);

    /** Returns the undecided commits of a branch that have merged a commit or one of its ancestors. A plain merge of it confirms them. */
    List<CommitObject> waitingMerges(Branch branch, BranchHead head, CommitObject merged);
}
