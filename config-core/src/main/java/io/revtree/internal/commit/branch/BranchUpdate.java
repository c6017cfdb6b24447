package io.revtree.internal.commit.branch;

import io.revtree.internal.check.gate.Findings;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The update that a commit applies to a branch: a new commit, another schema, a merge or a fast-forward. */
public sealed interface BranchUpdate {

    /** Returns the tree that the branch will have. */
    Tree tree();

    /** Returns the schema that a migration, a restart, a merge or a fast-forward brings; else that of the head, which is given. */
    default BlobId schemaOr(BlobId head) {
        if (this instanceof Migrate migrate) {
            return migrate.schema;
        }
        if (this instanceof Restart restart) {
            return Objects.requireNonNullElse(restart.schema, head);
        }
        if (this instanceof Merge merge) {
            return Objects.requireNonNullElse(merge.schema, merge.merged.schema());
        }
        return this instanceof FastForward forward ? forward.to.schema() : head;
    }

    /** Returns the commit that a merge or a fast-forward brings; null for other updates. */
    default @Nullable CommitObject secondParent() {
        if (this instanceof DeadlineEnd end) {
            return end.merged;
        }
        if (this instanceof Merge merge) {
            return merge.merged;
        }
        return this instanceof FastForward forward ? forward.to : null;
    }

    /** Returns the same update with another tree. A fast-forward becomes a merge, since its commit has its own tree. */
    default BranchUpdate with(Tree other) {
        if (this instanceof Merge merge) {
            return new Merge(other, merge.merged, merge.schema, merge.catchesUp);
        }
        if (this instanceof DeadlineEnd end) {
            return new DeadlineEnd(other, end.merged, end.body);
        }
        if (this instanceof Restart restart) {
            return new Restart(other, restart.schema);
        }
        if (this instanceof Migrate migrate) {
            return new Migrate(other, migrate.converted, migrate.schema, migrate.counts);
        }
        if (this instanceof Upgrade upgrade) {
            return new Upgrade(other, upgrade.newer);
        }
        return this instanceof FastForward forward ? new Merge(other, forward.to, null, false) : new Change(other);
    }

    /**
     * New commit on the head. None is made if the tree equals that of the head.
     *
     * @param tree the tree of the commit
     */
    record Change(Tree tree) implements BranchUpdate {}

    /**
     * New commit without a parent, which makes all history of a side branch garbage. None is made if the tree equals
     * that of the head.
     *
     * @param tree the tree of the commit
     * @param schema the schema of the commit; null for that of any other commit on the head
     */
    record Restart(Tree tree, @Nullable BlobId schema) implements BranchUpdate {}

    /**
     * New commit that replaces the schema of the branch by a newer one. None is made if schema and tree equal
     * those of the head.
     *
     * @param tree the tree of the commit
     */
    record Upgrade(Tree tree, TreeSchema newer) implements BranchUpdate {}

    /**
     * New commit that removes or converts fields. None is made if schema and tree equal those of the head.
     *
     * @param tree the tree of the commit
     * @param converted the hashed tree of the head as the migration has converted it; only hooks make the two trees differ
     * @param counts the rest of the message
     */
    record Migrate(Tree tree, Tree converted, BlobId schema, String counts) implements BranchUpdate {}

    /**
     * New commit with two parents, the head and another commit. It is made even if the tree equals that of a parent.
     *
     * @param tree the tree of the commit
     * @param merged the second parent
     * @param schema the schema of the commit; null if the second parent descends from the head
     * @param catchesUp whether it is a {@link CatchUp}
     */
    record Merge(Tree tree, CommitObject merged, @Nullable BlobId schema, boolean catchesUp) implements BranchUpdate {}

    /**
     * Fast-forward to an existing commit that has the head among its first-parent ancestors.
     *
     * @param tree the tree of the existing commit
     * @param to the existing commit
     */
    record FastForward(Tree tree, CommitObject to) implements BranchUpdate {}

    /**
     * New commit that ends a deadline: the rollback, or the merge commit of a confirmation. It keeps the schema, is made even if the tree
     * equals that of the head, and no violation stops it.
     *
     * @param merged the second parent; null for none
     * @param body returns the rest of the message, given the violations
     */
    record DeadlineEnd(Tree tree, @Nullable CommitObject merged, Function<Findings, String> body)
            implements BranchUpdate {}
}
