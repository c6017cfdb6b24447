package io.revtree.internal.commit.write;

import io.revtree.CommitOutcome;
import io.revtree.SchemaMismatchException;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.commit.repository.SchemaWarnings;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;

/**
 * The upgrade of the schema that a transaction commits with its edits. It holds only while the branch has the schema of the transaction's
 * base: two writers may have given one new number to different fields, and the second would rename the field of the first. Immutable.
 */
public final class CarriedUpgrade {
    private final Repository repository;
    private final Branch branch;
    private final BlobId older;
    private final TreeSchema newer;
    private final BlobId schema;
    private final Runnable landed;

    /** @param landed runs after the commit */
    public CarriedUpgrade(Repository repository, Branch branch, CommitObject base, TreeSchema newer, Runnable landed) {
        this.repository = repository;
        this.branch = branch;
        this.older = base.schema();
        this.newer = newer;
        this.schema = repository.programSchema().next(repository.programSchema().upgraded(older, newer));
        this.landed = landed;
    }

    /** Returns the schema that the commit links. */
    public BlobId schema() {
        return schema;
    }

    /** Returns a tree with the newer types. */
    public Tree typed(Tree tree) {
        return tree.in(repository.context(schema), branch.head().tree());
    }

    /** Returns the tree of a head with the newer types, or throws {@link SchemaMismatchException} if its schema has changed. */
    public Tree treeOf(BranchHead head) {
        if (!head.commit().schema().equals(older)) {
            throw new SchemaMismatchException(
                    "the schema of branch '" + branch.name()
                            + "' has changed since the base of these edits, and nothing was committed; extend the newest schema instead");
        }
        return typed(head.tree());
    }

    /** Returns the update that stores a tree with the schema. */
    public BranchUpdate with(Tree tree) {
        return new BranchUpdate.Upgrade(tree, newer);
    }

    /** Tells the workflows and the log of the commit. */
    public void landed(CommitOutcome outcome) {
        landed.run();
        if (outcome.kind() != CommitOutcome.Kind.UNCHANGED) {
            SchemaWarnings.ofWeakening(repository, outcome);
        }
    }
}
