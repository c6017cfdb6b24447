package io.revtree.internal.commit.write;

import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.MergeConflictException;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.path.Projection;
import io.revtree.internal.tree.path.Tree;
import java.util.List;
import java.util.function.Function;

/**
 * The merge of a transaction with the commits that others have made meanwhile, together with all checks that a merge alone would miss.
 *
 * @param base the commit that the transaction began on
 * @param began the tree of that commit
 * @param made the tree with the edits
 * @param visible the nodes that the transaction can read; changes of others do not outdate it
 * @param refusesEqualChanges false if equal changes of both sides count as one
 */
public record TransactionMerge(
        CommitObject base,
        Tree began,
        Tree made,
        NodeSet visible,
        SecretMerge merger,
        TransactionConditions conditions,
        TransactionMoves moves,
        boolean refusesEqualChanges) {

    /**
     * The merged tree, and the reasons against it.
     *
     * @param tree hashed if there is no conflict
     * @param isOutdated true if the edits merge, but others have changed data on which they depend
     */
    public record Result(Tree tree, List<Conflict> conflicts, boolean isOutdated) {}

    /**
     * Merges the edits into a head.
     *
     * @param stored the tree of the head
     * @param now the same tree with the types of the transaction, which may bring a newer schema
     */
    public Result into(CommitObject head, Tree stored, Tree now) {
        List<Conflict> conflicts = changedConditions(head, stored);
        Merged merged = merger.of(began, now, made);
        conflicts.addAll(merged.conflicts());
        if (!conflicts.isEmpty()) {
            return refused(merged.tree(), conflicts, false);
        }
        conflicts = outdatedReads(head, now);
        if (conflicts.isEmpty() && refusesEqualChanges) {
            ConfigPath equal = LostUpdateCheck.equalChange(began, now, made, merged, merger);
            conflicts = equal == null ? conflicts : List.of(new Conflict(equal.toString(), "", null, null, null));
        }
        if (!conflicts.isEmpty()) {
            return refused(merged.tree(), conflicts, true);
        }
        Tree next = merged.tree().hash();
        conflicts = moves.conflicts(began, stored, next);
        return conflicts.isEmpty() ? new Result(next, conflicts, false) : refused(next, conflicts, false);
    }

    /**
     * Merges the hashed edits into a later commit, and lets a function decide the conflicts of the merge.
     *
     * @return the hashed tree, and the conflicts that the function has left
     * @throws MergeConflictException if others have changed data on which the edits depend, which no decision can mend
     */
    public Result rebased(CommitObject later, Tree now, Function<Conflict, MergeChoice> decide) {
        List<Conflict> changed = changedConditions(later, now);
        changed.addAll(outdatedReads(later, now));
        refuseAny(changed);
        Merged merged = merger.of(List.of(began), now, made, decide);
        Tree next = merged.tree().hash();
        refuseAny(moves.conflicts(began, now, next));
        return new Result(next, merged.conflicts(), false);
    }

    private void refuseAny(List<Conflict> conflicts) {
        if (!conflicts.isEmpty()) {
            throw new MergeConflictException(ThreeWayMerge.inPathOrder(conflicts, made));
        }
    }

    private Result refused(Tree tree, List<Conflict> conflicts, boolean isOutdated) {
        return new Result(tree, ThreeWayMerge.inPathOrder(conflicts, made), isOutdated);
    }

    private List<Conflict> changedConditions(CommitObject newest, Tree now) {
        return conditions.conflicts(base, seen(began), newest, seen(now), seen(made));
    }

    private List<Conflict> outdatedReads(CommitObject newest, Tree others) {
        return conditions.outdatedReads(seen(began), newest, seen(others), seen(made));
    }

    private Tree seen(Tree tree) {
        return Projection.of(tree, visible);
    }
}
