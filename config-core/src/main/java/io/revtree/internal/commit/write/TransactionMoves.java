package io.revtree.internal.commit.write;

import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.DeadlineException;
import io.revtree.DuplicateKeyException;
import io.revtree.FaultKind;
import io.revtree.internal.check.rules.Move;
import io.revtree.internal.check.rules.RuledState;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.ChangedFields;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The changes of keys in one transaction. A merge sees them as removals and additions, and would miss some conflicts. */
public final class TransactionMoves {

    private final Repository repository;
    private final Branch branch;
    private final List<ConfigPath> vacated = new ArrayList<>();

    /** Begins without a move. */
    public TransactionMoves(Repository repository, Branch branch) {
        this.repository = repository;
        this.branch = branch;
    }

    /** Returns a tree in which a node has another key, and all references to it follow, as do its secrets. */
    public Tree add(Tree tree, ConfigPath from, ConfigPath to, @Nullable FieldFilter filter) {
        Move move = ruled(tree).moving(from, to);
        Tree before = tree.hash();
        Tree after = move.applyTo(before);
        refuseWaiting(from, to, before, after);
        branch.admitMove(from, move.vacated());
        if (filter instanceof EditSealer sealer) {
            after = sealer.moved(before, after.hash());
        }
        vacated.addAll(move.vacated());
        return after;
    }

    /** Refuses to carry off a value whose commit can be rolled back, since a rollback does not follow moves. */
    private void refuseWaiting(ConfigPath from, ConfigPath to, Tree before, Tree after) {
        List<CommitObject> undecided =
                branch.deadlines().undecided(branch, branch.head().commit());
        if (undecided.isEmpty()) {
            return;
        }
        ChangedFields moved = new ChangedFields(before, after.hash());
        for (CommitObject waiting : undecided) {
            Tree without = repository.ancestor(
                    Objects.requireNonNull(repository.commits().parent(waiting)), before);
            ChangedFields changed = new ChangedFields(without, repository.ancestor(waiting, before));
            if (changed.overlaps(moved) || wouldMove(without, from, to, changed)) {
                throw new DeadlineException(
                        FaultKind.CONFLICT,
                        from + " cannot be moved while commit " + waiting.id()
                                + " waits for a confirmation, because that commit has changed what would move;"
                                + " confirm it or roll it back first");
            }
        }
    }

    /** Returns whether a rollback would bring back a child of the moved node, or a reference to it, under the old key. */
    private boolean wouldMove(Tree without, ConfigPath from, ConfigPath to, ChangedFields changed) {
        RuledState old = ruled(without);
        try {
            return old.has(from)
                    && changed.overlaps(new ChangedFields(
                            without, old.moving(from, to).applyTo(without).hash()));
        } catch (DuplicateKeyException e) {
            return true;
        }
    }

    /**
     * Returns conflicts for what others did meanwhile to the moved nodes: a new reference to one, or the removal of one
     * that only moves along.
     *
     * @param base the tree that the transaction began with
     * @param others the tree that others have made of it
     * @param merged the merge of that with the transaction
     */
    public List<Conflict> conflicts(Tree base, Tree others, Tree merged) {
        if (vacated.isEmpty() || others.id().equals(base.id())) {
            return List.of();
        }
        RuledState before = ruled(base);
        RuledState meanwhile = ruled(others);
        RuledState after = ruled(merged);
        return vacated.stream()
                .filter(path -> after.isMissed(path) || (before.has(path) && !meanwhile.has(path)))
                .map(path -> new Conflict(path.toString(), "", null, null, null))
                .toList();
    }

    /** Returns a tree that is near the branch's head, as the rules of the next commit see it. */
    private RuledState ruled(Tree tree) {
        BranchHead head = branch.head();
        BlobId schema = repository.programSchema().next(head.commit().schema());
        return repository.checks().rules().state(schema, tree, head.tree(), branch.name());
    }
}
