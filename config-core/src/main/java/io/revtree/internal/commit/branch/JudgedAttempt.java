package io.revtree.internal.commit.branch;

import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.commit.graph.CommitObject;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Attempt whose change passes the guard of its commit, on a branch without hooks. */
record JudgedAttempt(Branch branch, CommitInfo info, CommitAttempt attempt) implements CommitAttempt {

    @Override
    public BranchUpdate onto(BranchHead head) {
        return branch.judged(head, info, attempt.onto(head));
    }

    @Override
    public @Nullable CommitObject madeOn() {
        return attempt.madeOn();
    }

    @Override
    public @Nullable Consumer<Draft> announcer() {
        return attempt.announcer();
    }

    @Override
    public void landed(BranchHead before, BranchHead after) {
        attempt.landed(before, after);
    }
}
