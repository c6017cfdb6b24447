package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.tree.node.TreeContext;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.List;
import java.util.Objects;

/**
 * A merge or a fast-forward that brings another key or other marks. Its commit does not record which secrets it has only resealed, so a
 * {@link RollbackTree} would take them for edits, and keep them. The merge is refused if that would hinder a rollback.
 *
 * <p>No private key is used, or the refusal would tell a writer whether a guess equals a secret.
 *
 * @param head the head on which the merge is made
 * @param update the merge, with its tree before the gate has sealed it
 * @param sealed the tree that the branch would get
 * @param schema the schema that the branch would get
 */
record ResealingMerge(
        Repository repository,
        HistoryIndex history,
        Branch branch,
        BranchHead head,
        BranchUpdate update,
        Tree sealed,
        BlobId schema) {

    /** Refuses the merge if the rollback of a waiting commit would keep a value only because the merge has resealed it. */
    void check(CommitObject waiting) {
        CommitObject merged = Objects.requireNonNull(update.secondParent());
        boolean isUntraceable = mayHideResealing(merged, waiting);
        if (update instanceof BranchUpdate.FastForward && !isUntraceable) {
            return; // the upgrades themselves arrive on the branch, and a rollback recognizes them
        }
        RollbackCursor cursor = new RollbackCursor(repository, history, branch, waiting, List.of());
        if (!(cursor.moveTo(head.commit(), schema) instanceof RollbackTree rollback)) {
            return; // that rollback has landed
        }
        TreeContext types = repository.storedContext(schema);
        Tree stored = branch.head().tree();
        Tree now = branch.treeOf(head, types);
        SecretMerge merger =
                repository.merger(schema, CommitKeys.NONE, branch.head().commit(), merged);
        Tree onlyResealed = merger.withResealingsAsEdits(
                now, update.tree().hash().in(types, stored), sealed.in(types, stored), isUntraceable);
        if (rollback.isOverwrittenBy(now, onlyResealed)) {
            throw new DeadlineException(
                    FaultKind.CONFLICT,
                    "commit " + waiting.id() + " on branch '" + branch.name()
                            + "' is not confirmed, and its rollback would keep secrets that this merge seals anew;"
                            + " confirm it or roll it back first, or run revtree rekey or revtree schema --secret"
                            + " on this branch itself");
        }
    }

    /**
     * Returns whether the merged side may have resealed the secrets of a waiting commit other than by an upgrade, as when it has caught up
     * with that commit. The history does not link such texts to the earlier ones.
     */
    private boolean mayHideResealing(CommitObject merged, CommitObject waiting) {
        FirstParentHistory firstParents = new FirstParentHistory(repository, history, branch);
        if (!firstParents.leadsTo(waiting, merged)) {
            Commits commits = repository.commits().with(branch.unpublished());
            return commits.descendsFrom(merged, waiting);
        }
        List<CommitObject> line = firstParents.downTo(merged, waiting.sequence());
        for (int i = 1; i < line.size(); i++) {
            CommitObject parent = line.get(i - 1);
            CommitObject commit = line.get(i);
            boolean isUpgrade = commit.isSchemaUpgrade() && parent.sequence() == commit.sequence() - 1;
            if (!isUpgrade && repository.secrets().reseals(parent.schema(), commit.schema())) {
                return true;
            }
        }
        return false;
    }
}
