package io.revtree.internal.commit.write;

import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.internal.check.secrets.SecretMerge;
import io.revtree.internal.tree.diff.DiffScope;
import io.revtree.internal.tree.diff.TreeDiff;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.path.Tree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Guard of a transaction against lost updates. A merge takes equal changes of both sides as one, so two increments of a counter would count
 * once.
 */
final class LostUpdateCheck {

    private LostUpdateCheck() {}

    /**
     * Returns a place that both sides have changed in the same way; null if there is none. There is none if reverting the transaction in
     * the merged tree leaves exactly the tree of the others. That holds for every kind of value that merges, also within lists.
     *
     * @param merged the merge of {@code made} into {@code others}
     */
    static @Nullable ConfigPath equalChange(Tree began, Tree others, Tree made, Merged merged, SecretMerge merger) {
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
