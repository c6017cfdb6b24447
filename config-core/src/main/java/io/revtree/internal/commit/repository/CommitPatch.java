package io.revtree.internal.commit.repository;

import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ForwardMerge.Side;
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

    private final Side before;
    private final Side after;

    private CommitPatch(Side before, Side after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Reads the change of a commit.
     *
     * @throws RevisionNotFoundException if the commit created the tree, or if its parent was pruned
     * @throws SchemaMismatchException if the commit has brought a migration
     */
    public static CommitPatch of(Repository repository, CommitObject commit) {
        CommitObject parent = repository.commits().ownParent(commit);
        if (parent == null) {
            throw new RevisionNotFoundException(
                    "commit " + commit.id() + " created the tree; there is nothing before it to compare it with");
        }
        if (repository.schemas().bringsMigration(parent.schema(), commit.schema())) {
            throw new SchemaMismatchException("commit " + commit.id()
                    + " has brought a migration, which is neither reverted nor cherry-picked; merge it, or change the schema"
                    + " again. Another migration leads back, and a removed field can return with a new number");
        }
        return new CommitPatch(
                new Side(repository.tree(parent), parent.schema()), new Side(repository.tree(commit), commit.schema()));
    }

    /** Returns the patch that reverts this one. */
    public CommitPatch reversed() {
        return new CommitPatch(after, before);
    }

    /**
     * Applies the change to a tree.
     *
     * @param merge has the schema of that tree
     * @param decide called for each place where the tree has another value than the commit found there
     * @throws io.revtree.MergeConflictException if conflicts are left
     */
    public Tree applyTo(Tree head, ForwardMerge merge, Function<Conflict, MergeChoice> decide) {
        Tree merged = merge.of(
                        List.of(typedLike(head, before, merge)),
                        new Side(head, merge.schema()),
                        typedLike(head, after, merge),
                        decide)
                .orThrow();
        return HiddenChildren.refuse(
                head, merge.merger().carried(head, merged), after.tree().context());
    }

    private static Side typedLike(Tree head, Side side, ForwardMerge merge) {
        Conversions conversions = merge.repository().conversions();
        return new Side(
                conversions.typed(side.tree(), side.schema(), head.context(), merge.schema(), side.tree()),
                side.schema());
    }
}
