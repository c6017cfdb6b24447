package io.revtree.internal.commit.branch;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.refs.HeadRef;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports a branch whose head does not descend from the previous one, which only happens if the store loses writes. It reads no object,
 * and so misses a branch that others have moved well past its old sequence since. Thread-safe.
 */
final class LostCommitCheck implements BranchListener {

    private final String branch;
    private final Supplier<BranchHead> head;
    private final Consumer<String> report;
    private final AtomicReference<HeadRef> seen;

    LostCommitCheck(String branch, Supplier<BranchHead> head, Consumer<String> report) {
        this.branch = branch;
        this.head = head;
        this.report = report;
        this.seen = new AtomicReference<>(head.get().ref());
    }

    @Override
    public void landed(BranchHead landed) {}

    @Override
    public void moved() {
        HeadRef before = Objects.requireNonNull(seen.get());
        BranchHead now = head.get();
        if (seen.compareAndSet(before, now.ref()) && before.birth() == now.birth() && lacks(now.commit(), before)) {
            report.accept("branch '" + branch + "' was at commit " + before.commit() + " (sequence "
                    + before.sequence() + "), and is at " + now.commit().id() + " (sequence "
                    + now.commit().sequence() + ")");
        }
    }

    private static boolean lacks(CommitObject now, HeadRef before) {
        return now.sequence() <= before.sequence() + 1
                && !now.id().equals(before.commit())
                && !now.parents().contains(before.commit());
    }
}
