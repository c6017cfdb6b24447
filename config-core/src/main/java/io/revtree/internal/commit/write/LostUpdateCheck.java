package io.revtree.internal.commit.write;

import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.commit.branch.OwnCommits;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.path.Tree;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guard of a transaction against lost updates. A merge takes equal changes of both sides as one, so two increments of a counter would count
 * once.
 *
 * @param own the commits of the function's own thread, which merge like any other change; null without a function
 */
public record LostUpdateCheck(@Nullable OwnCommits own) {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.ConfigTransaction");

    /** Logs a warning if the function's own thread has committed to the branch. */
    public void warnOfOwnCommits(String branch) {
        if (own != null && !own.changes().isEmpty()) {
            LOG.warn(
                    "the function of a transaction has made a separate commit on branch '{}'. That commit stays if the transaction fails, and"
                            + " is repeated if the function runs again; edit through the transaction (tx.), not through the root (root.)",
                    branch);
        }
    }

    /** Returns the tree of a head without the commits of the function's own thread. A value that others changed again stays. */
    public Tree ofOthers(Tree head, SecretMerge merger) {
        List<OwnCommits.Change> changes = own == null ? List.of() : own.changes();
        Tree others = head;
        for (int i = changes.size() - 1; i >= 0; i--) {
            OwnCommits.Change change = changes.get(i);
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
