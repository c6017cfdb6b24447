package io.revtree.commit;

import io.revtree.history.CommitInfo;
import java.util.function.Function;

/** The part of a commit with a deadline that other commits do not have: its preconditions and its record. */
public interface DeadlineGuard {
    /** Returns the update that a commit with a deadline makes of another one; throws if that one cannot have a deadline. */
    BranchUpdate admit(Branch branch, CommitInfo info, BranchHead head, BranchUpdate update);

    /** Makes a commit with a deadline, by a function that commits any attempt. */
    Draft commit(Branch branch, CommitInfo info, CommitAttempt attempt, Function<CommitAttempt, Draft> commit);
}
