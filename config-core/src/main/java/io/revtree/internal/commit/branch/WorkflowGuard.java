package io.revtree.internal.commit.branch;

import io.revtree.ConfigPath;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;

/** The preconditions that a workflow has for some writes. Previews ask for them too. */
public interface WorkflowGuard {

    /**
     * Throws if a commit that brings a migration to a branch, a merge too, must not be made now.
     *
     * @param head the parent of the commit, which may be a draft
     * @param tree the hashed tree of the commit
     * @param schema the schema that the commit links
     */
    default void admitMigration(Branch branch, BranchHead head, Tree tree, BlobId schema) {}

    /**
     * Throws if a node must not get another key now.
     *
     * @param vacated its path, and those of the nodes whose keys refer to it
     */
    default void admitMove(Branch branch, ConfigPath from, List<ConfigPath> vacated) {}
}
