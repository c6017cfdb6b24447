package io.revtree.internal.commit.branch;

import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;

/** The preconditions that the workflows have for a commit which brings a migration to a branch, a merge too. */
@FunctionalInterface
public interface MigrationGuard {

    /** Admits all. */
    MigrationGuard NONE = (branch, head, tree, schema) -> {};

    /**
     * Throws if the commit must not be made now.
     *
     * @param head the parent of the commit, which may be a draft
     * @param tree the hashed tree of the commit
     * @param schema the schema that the commit links
     */
    void admit(Branch branch, BranchHead head, Tree tree, BlobId schema);
}
