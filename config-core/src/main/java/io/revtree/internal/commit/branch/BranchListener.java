package io.revtree.internal.commit.branch;

/**
 * Listener for commits of this process to a branch, and for signs that another process has committed. It is called in
 * the thread that commits or sees the sign, and must be quick and throw nothing.
 */
public interface BranchListener {

    /** Called when a commit of this process has landed, in the order of commits, with the head that it became. */
    void landed(BranchHead head);

    /** Called when the branch may have moved. */
    void moved();
}
