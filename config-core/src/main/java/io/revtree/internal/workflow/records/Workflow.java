package io.revtree.internal.workflow.records;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.MigrationGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;

/**
 * A capability with records in side branches, which must follow some events of the users' branches. Only the process that causes an
 * event reports it, to one workflow after the other; an exception ends that round. Each method must be safe to repeat.
 */
public interface Workflow {
    /** Reads the commits that a prune may drop, and releases those that the records no longer need. An exception stops the prune. */
    void beforePrune();

    /** Throws if a branch cannot take a commit that brings a migration now; see {@link MigrationGuard}. Previews call it too. */
    default void admitMigration(Branch branch, BranchHead head, Tree tree, BlobId schema) {}

    /**
     * Removes the values that a new schema has made secret or sealed anew. Its commit has landed, so a failure is only logged. The call
     * is lost if the process dies first.
     */
    default void schemaChanged(String branch, CommitObject head) {}

    /**
     * Follows the rollback of a commit. This is called at least once, while both commits and their parents are kept. If it throws, it
     * is called again.
     */
    default void rolledBack(String branch, CommitObject target, CommitObject rollback) {}
}
