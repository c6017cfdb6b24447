package io.revtree.internal.workflow.deadline;

import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rollback of one commit, the target, on a branch whose head keeps moving. For each head it finds the commits that the
 * {@link RollbackTree} must replay. A rollback that has lost the race for the head thus replays only the new commits. Not thread-safe.
 *
 * <p>The replay starts at the parent of the target, or earlier if other commits were rolled back. Suppose the target is commit 5, and commit
 * 8 has rolled back commit 3. Then it starts at commit 2.
 */
final class RollbackCursor {

    /** The state of the rollback at one head. */
    sealed interface Result permits Landed, RollbackTree {

        /** Returns the newest commit that this result accounts for. */
        CommitObject reached();
    }

    /** The branch has the rollback already. */
    record Landed(CommitObject rollback) implements Result {
        @Override
        public CommitObject reached() {
            return rollback;
        }
    }

    private record Position(BlobId schema, Result result) {}

    private final Repository repository;
    private final HistoryIndex index;
    private final Branch branch;
    private final CommitObject target;
    private final List<CommitObject> alsoRolledBack;
    private @Nullable Position last;

    /** @param alsoRolledBack later commits that are left out too, to foresee the result of several rollbacks */
    RollbackCursor(
            Repository repository,
            HistoryIndex index,
            Branch branch,
            CommitObject target,
            List<CommitObject> alsoRolledBack) {
        this.repository = repository;
        this.index = index;
        this.branch = branch;
        this.target = target;
        this.alsoRolledBack = alsoRolledBack;
    }

    /**
     * Returns the state of the rollback at a head, which may be a draft. The result is valid until the next call.
     *
     * @param schema the schema of the resulting tree: that of the head, or a newer one
     */
    Result moveTo(CommitObject head, BlobId schema) {
        Position earlier = last;
        last = null; // a replay that throws is left half done
        Result result = earlier != null && earlier.schema.equals(schema)
                ? resumed(earlier.result, head, schema)
                : replayed(null, head, schema);
        last = new Position(schema, result);
        return result;
    }

    private Result resumed(Result earlier, CommitObject head, BlobId schema) {
        if (!new FirstParentHistory(repository, index, branch).leadsTo(earlier.reached(), head)) {
            return replayed(null, head, schema); // the earlier head was a draft that did not land
        }
        return earlier instanceof RollbackTree tree ? replayed(tree, head, schema) : earlier;
    }

    /**
     * Walks back from a head in search of rollbacks, and then replays the commits that it has passed.
     *
     * @param earlier the replay up to an ancestor of the head; null to start a new one
     */
    private Result replayed(@Nullable RollbackTree earlier, CommitObject head, BlobId schema) {
        FirstParentHistory history = new FirstParentHistory(repository, index, branch);
        Set<Long> rollbacks = new HashSet<>();
        Set<Long> rolledBack = new HashSet<>();
        List<CommitObject> batchEnds = new ArrayList<>();
        long start = earlier == null ? target.sequence() - 1 : earlier.reached().sequence();
        CommitObject oldest = head;
        while (oldest.sequence() > start) {
            List<CommitObject> batch = history.batchWithRollbacks(oldest, start);
            for (CommitObject commit : batch) {
                if (commit.rollsBack() == target.sequence()) {
                    return new Landed(commit);
                }
                if (commit.rollsBack() > 0 && commit.sequence() > start) {
                    if (earlier != null) {
                        return replayed(null, head, schema); // it has replayed a commit that is now to be left out
                    }
                    rollbacks.add(commit.sequence());
                    rolledBack.add(commit.rollsBack());
                    start = Math.min(start, commit.rollsBack() - 1);
                }
            }
            if (batch.size() == 1) {
                break; // all older commits were pruned
            }
            batchEnds.add(oldest);
            oldest = batch.get(0);
        }
        Collections.reverse(batchEnds);

        if (earlier != null) {
            earlier.replay(history, oldest, batchEnds);
            return earlier;
        }
        var omissions = new RollbackTree.Omissions(target, sequences(alsoRolledBack), rolledBack, rollbacks);
        return RollbackTree.replayed(repository, branch, schema, omissions, history, oldest, batchEnds);
    }

    private static Set<Long> sequences(List<CommitObject> commits) {
        return commits.stream().map(CommitObject::sequence).collect(Collectors.toSet());
    }
}
