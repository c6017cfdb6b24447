package io.revtree.internal.workflow.records;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.store.BlobId;
import java.util.function.Supplier;

/**
 * A commit that a record names before it is sent. No write covers both a side branch and a users' branch, so the two are kept in step
 * as follows. A process may die after each step.
 *
 * <ol>
 *   <li>The writer stores the record, anew for each head on which the commit goes out. No prune may drop the commit before step 3:
 *       either the writer sets {@link SideTags}, or the pruner takes step 3 first.
 *   <li>The writer sends the commit, alone. Of several commits on one head, the store takes one.
 *   <li>Any process reads the record, and then the head, which is thus at least as recent. It stores the verdict only if the record is
 *       still that of the same attempt.
 * </ol>
 */
public record Announcement(BlobId commit, long sequence) {
    /** The verdict on an announced commit. */
    public enum Verdict {
        /** The branch has the commit. */
        LANDED,
        /** The branch lacks the commit, but can still get it. */
        UNDECIDED,
        /** The branch has moved on without the commit, for good. */
        LAPSED
    }

    /** Returns the verdict of a head, which is only read if it has reached the sequence of the commit. */
    public Verdict verdictAt(Commits commits, long headSequence, Supplier<CommitObject> head) {
        if (headSequence < sequence) {
            return Verdict.UNDECIDED;
        }
        return isOn(commits, head.get()) ? Verdict.LANDED : Verdict.LAPSED;
    }

    /** Returns whether a head has the commit along its first parents. */
    public boolean isOn(Commits commits, CommitObject head) {
        CommitObject found = commits.find(commit);
        return found != null && commits.isFirstParentAncestor(found, head);
    }
}
