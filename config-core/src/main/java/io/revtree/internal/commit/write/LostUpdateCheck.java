package io.revtree.internal.commit.write;

import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.RejectedChangeException;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.branch.RunningFunction;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.path.Tree;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Guard of a transaction against lost updates. A merge takes equal changes of both sides as one, so two increments of a counter would count
 * once.
 *
 * @param function the run of the transaction's function; null without one
 * @param warning null unless the function is that of a program
 */
public record LostUpdateCheck(
        @Nullable RunningFunction function, @Nullable OutdatedReadWarning warning) {

    private List<RunningFunction.Change> ownCommits() {
        return function == null ? List.of() : function.ownCommits();
    }

    /**
     * Lets the commits of the function's own thread merge, unless that breaks a serializable transaction.
     *
     * @throws RejectedChangeException if one has changed data on which a serializable transaction depends
     */
    public void checkOwnCommits(ReadSet reads) {
        for (RunningFunction.Change change : ownCommits()) {
            Set<ConfigPath> places = reads.isSerializable() ? reads.changed(change.before(), change.after()) : Set.of();
            if (!places.isEmpty()) {
                throw new RejectedChangeException(
                        places.iterator().next().toString(),
                        "the function of a serializable transaction depends on this, and has changed it by a separate commit. That commit"
                                + " stays, and the transaction is cancelled; " + RunningFunction.REMEDY);
            }
        }
    }

    /** Returns the tree of a head without the commits of the function's own thread. A value that others changed again stays. */
    public Tree ofOthers(Tree head, SecretMerge merger) {
        List<RunningFunction.Change> changes = ownCommits();
        Tree others = head;
        for (int i = changes.size() - 1; i >= 0; i--) {
            RunningFunction.Change change = changes.get(i);
            others = merger.of(change.after(), others, change.before()).tree().hash();
        }
        return others;
    }

    /**
     * Returns a place that both sides have changed in the same way; null if there is none. There is none if reverting the transaction in
     * the merged tree leaves exactly the tree of the others. That holds for every kind of value that merges, also within lists.
     *
     * @param merged the merge of {@code made} into {@code others}
     */
    public static @Nullable ConfigPath equalChange(
            Tree began, Tree others, Tree made, Merged merged, SecretMerge merger) {
        if (!merged.overlaps()) {
            return null;
        }
        Merged reverted =
                merger.of(made.hash().in(others.context(), began), merged.tree().hash(), began.in(others.context()));
        List<Conflict> conflicts = merged.conflicts().isEmpty() ? reverted.conflicts() : merged.conflicts();
        if (!conflicts.isEmpty()) {
            return ConfigPath.parse(conflicts.get(0).path());
        }
        List<ConfigChange> first = TreeDiff.changes(others, reverted.tree().hash(), DiffScope::all, 1);
        return first.isEmpty() ? null : ConfigPath.parse(first.get(0).path());
    }
}
