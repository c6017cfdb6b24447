package io.revtree.internal.commit.repository;

import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.RevisionNotFoundException;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.path.HiddenChildren;
import io.revtree.internal.tree.path.Tree;
import java.util.List;
import java.util.function.Function;

/**
 * Change that one commit made, to be applied elsewhere, or reverted there. Both are three-way merges in which the trees
 * before and after the commit are the base and one side. For a merge commit, the tree before is that of its first
 * parent, so its change is everything that it brought there.
 */
public final class CommitPatch {

    private final Tree before;
    private final Tree after;

    private CommitPatch(Tree before, Tree after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Reads the change of a commit.
     *
     * @throws RevisionNotFoundException if the commit created the tree, or if its parent was pruned
     */
    public static CommitPatch of(Repository repository, CommitObject commit) {
        CommitObject parent = repository.commits().ownParent(commit);
        if (parent == null) {
            throw new RevisionNotFoundException(
                    "commit " + commit.id() + " created the tree; there is nothing before it to compare it with");
        }
        return new CommitPatch(repository.tree(parent), repository.tree(commit));
    }

    /** Returns the patch that reverts this one. */
    public CommitPatch reversed() {
        return new CommitPatch(after, before);
    }

    /**
     * Applies the change to a tree.
     *
     * @param decide called for each place where the tree has another value than the commit found there
     * @throws io.revtree.MergeConflictException if conflicts are left
     */
    public Tree applyTo(Tree head, SecretMerge merger, Function<Conflict, MergeChoice> decide) {
        Tree merged = merger.of(List.of(before), head, after.in(head.context()), decide)
                .orThrow();
        return HiddenChildren.refuse(head, merger.carried(head, merged), after.context());
    }
}
