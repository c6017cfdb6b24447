package io.revtree.internal.commit.repository;

import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.RevisionNotFoundException;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.ForwardMerge.Side;
import io.revtree.internal.tree.path.HiddenChildren;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.function.Function;

/**
 * Change that one commit made, to be applied elsewhere, or reverted there. Both are three-way merges in which the trees
 * before and after the commit are the base and one side. For a merge commit, the tree before is that of its first
 * parent, so its change is everything that it brought there.
 */
public final class CommitPatch {

    private final Repository repository;
    private final CommitObject commit;
    private final Side before;
    private final Side after;

    private CommitPatch(Repository repository, CommitObject commit, Side before, Side after) {
        this.repository = repository;
        this.commit = commit;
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
                    + " contains a migration, which cannot be reverted or cherry-picked; merge it, or change the schema"
                    + " again. Another migration leads back, and a removed field can return with a new number");
        }
        return new CommitPatch(
                repository,
                commit,
                new Side(repository.tree(parent), parent.schema()),
                new Side(repository.tree(commit), commit.schema()));
    }

    /** Returns the patch that reverts this one. */
    public CommitPatch reversed() {
        return new CommitPatch(repository, commit, after, before);
    }

    public CommitObject commit() {
        return commit;
    }

    /**
     * Applies the change to a tree.
     *
     * @param schema the schema that the commit of that tree links
     * @param stored the newest commit of the branch that is in the store
     * @param keys the keys that may compare secrets
     * @param decide called for each place where the tree has another value than the commit found there
     * @throws io.revtree.MergeConflictException if conflicts are left
     */
    public Tree applyTo(
            Tree head, BlobId schema, CommitObject stored, CommitKeys keys, Function<Conflict, MergeChoice> decide) {
        return repository.reading(commit, () -> {
            repository.conversions().checkSource(commit, stored);
            return merged(
                    head,
                    new ForwardMerge(repository, schema, repository.merger(schema, keys, stored, commit)),
                    decide);
        });
    }

    private Tree merged(Tree head, ForwardMerge merge, Function<Conflict, MergeChoice> decide) {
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
