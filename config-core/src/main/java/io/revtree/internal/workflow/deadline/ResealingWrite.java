package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.internal.check.secrets.CommitKeys;
import io.revtree.internal.check.secrets.Sealing;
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
import java.util.stream.Stream;

/**
 * A write that takes secrets from other commits, such as a merge or a restore, or that brings a key or a mark together with edits. Its
 * commit does not record which secrets it has only resealed, so a {@link RollbackTree} would take them for edits, and keep them. The write
 * is refused if that would hinder a rollback.
 *
 * <p>No private key is used, or the refusal would tell a writer whether a guess equals a secret.
 *
 * @param head the head on which the write is made
 * @param update the write, with its tree before the gate has sealed it
 * @param origins the commits from which it takes values
 * @param sealed the tree that the branch would get
 * @param schema the schema that the branch would get
 */
record ResealingWrite(
        Repository repository,
        HistoryIndex history,
        Branch branch,
        BranchHead head,
        BranchUpdate update,
        Sealing sealing,
        List<CommitObject> origins,
        Tree sealed,
        BlobId schema) {

    /** Refuses the write if the rollback of a waiting commit would keep a value only because the write has resealed it. */
    void check(CommitObject waiting) {
        FirstParentHistory firstParents = new FirstParentHistory(repository, history, branch);
        boolean isUntraceable = origins.stream().anyMatch(origin -> mayHideResealing(firstParents, origin, waiting));
        if (update instanceof BranchUpdate.FastForward && !isUntraceable) {
            return; // the upgrades themselves arrive on the branch, and a rollback recognizes them
        }
        TreeContext types = repository.storedContext(schema);
        Tree stored = branch.head().tree();
        Tree now = branch.treeOf(head, types);
        SecretMerge merger = repository.merger(
                schema,
                CommitKeys.NONE,
                Stream.concat(Stream.of(branch.head().commit()), origins.stream())
                        .toArray(CommitObject[]::new));
        Tree onlyResealed = merger.withResealingsAsEdits(
                now,
                update.tree().hash().in(types, stored),
                sealed.in(types, stored),
                isUntraceable ? firstParents.tree(waiting, types) : null,
                sealing);
        if (onlyResealed.id().equals(now.id())) {
            return;
        }
        RollbackCursor cursor = new RollbackCursor(repository, history, branch, waiting, List.of());
        if (cursor.moveTo(head.commit(), schema) instanceof RollbackTree rollback
                && rollback.isOverwrittenBy(now, onlyResealed)) {
            throw refusal(waiting);
        }
    }

    private DeadlineException refusal(CommitObject waiting) {
        String otherWay = repository.secrets().reseals(head.commit().schema(), schema)
                ? "run revtree rekey or revtree schema --secret"
                : "set the secret";
        return new DeadlineException(
                FaultKind.CONFLICT,
                "commit " + waiting.id() + " on branch '" + branch.name()
                        + "' is not confirmed, and its rollback would keep secrets that this write may merely have resealed;"
                        + " confirm it or roll it back first, or " + otherWay + " on this branch itself");
    }

    /**
     * Returns whether the secrets of a waiting commit may have been resealed other than by an upgrade, as when the branch of an origin has
     * caught up with that commit. The history does not link such texts to the earlier ones.
     */
    private boolean mayHideResealing(FirstParentHistory firstParents, CommitObject origin, CommitObject waiting) {
        Commits commits = repository.commits().with(branch.unpublished());
        if (!firstParents.leadsTo(waiting, origin)) {
            return commits.descendsFrom(origin, waiting);
        }
        if (firstParents.leadsTo(origin, head.commit())) {
            return true; // the text of the head may be the resealed one, as after the rollback of a later commit
        }
        List<CommitObject> line = firstParents.downTo(origin, waiting.sequence());
        for (int i = 1; i < line.size(); i++) {
            CommitObject parent = line.get(i - 1);
            CommitObject commit = line.get(i);
            boolean isUpgrade = commit.isSchemaUpgrade() && parent.sequence() == commit.sequence() - 1;
            if (!isUpgrade && repository.secrets().reseals(parent.schema(), commit.schema())) {
                return true;
            }
            if (commits.parents(commit).stream().skip(1).anyMatch(merged -> commits.descendsFrom(merged, waiting))) {
                return true;
            }
        }
        return false;
    }
}
