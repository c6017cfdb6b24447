package io.revtree.internal.commit.repository;

import io.revtree.PrunedRevisionException;
import io.revtree.internal.check.secrets.Resealing;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.path.Tree;
import io.revtree.store.BlobId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The search for the {@linkplain Resealing resealings} among the ancestors of some commits. It jumps from one change of the schema to
 * the one before, in O(log n) reads each. A resealing that it misses, as after a prune, counts as a change of the secrets. Not thread-safe.
 */
final class ResealingSearch implements Supplier<List<Resealing>> {

    private final Repository repository;
    private final Deque<CommitObject> open;
    private final Set<BlobId> seen = new HashSet<>();
    private final List<Resealing> found = new ArrayList<>();

    ResealingSearch(Repository repository, List<CommitObject> heads) {
        this.repository = repository;
        this.open = new ArrayDeque<>(heads);
    }

    @Override
    public List<Resealing> get() {
        while (!open.isEmpty()) {
            CommitObject next = open.remove();
            try {
                searchFrom(next);
            } catch (CorruptObjectException | PrunedRevisionException e) {
                // Missing history must not stop a merge or a restore.
            }
        }
        return found;
    }

    private void searchFrom(CommitObject newest) {
        Commits commits = repository.commits();
        TreeSecrets secrets = seen.add(newest.id()) ? repository.secrets().of(newest.schema()) : null;
        CommitObject before = secrets == null
                ? null
                : commits.newestKept(newest, older -> !older.schema().equals(newest.schema()));
        if (secrets == null || before == null) {
            return;
        }
        open.add(before);
        CommitObject change = commits.ancestor(newest, before.sequence() + 1);
        open.addAll(commits.parents(change));
        if (change.isSchemaUpgrade() && !change.root().equals(before.root())) {
            Tree after = Tree.load(secrets.context(), change.root(), change.schema());
            found.add(new Resealing(secrets, repository.ancestor(before, after), after));
        }
    }
}
