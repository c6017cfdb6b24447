package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PassReceipts;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The test of whether a deadline's rollback only restores values that a target had passed, so that it needs no wave. Not thread-safe.
 *
 * <p>Suppose commit 5 sets {@code mtu=9000} with a deadline, and a switch passes it. Its {@linkplain PassReceipts receipt} says that it had
 * passed commit 4 until then, so the rollback to that MTU is free. But if commit 4 had set a halted {@code mtu=90}, the receipt names commit 3,
 * and the restored 90 meets a canary like any change.
 */
public final class RollbackCheck {

    private final LedgerRecords records;
    private final Timeline timeline;
    private final ResealedAncestors ancestors;
    private final DeadlineGuard deadlines;
    private @Nullable NavigableSet<Long> undecided;

    public RollbackCheck(
            LedgerRecords records, Timeline timeline, ResealedAncestors ancestors, DeadlineGuard deadlines) {
        this.records = records;
        this.timeline = timeline;
        this.ancestors = ancestors;
        this.deadlines = deadlines;
    }

    /** Stores the receipts for a target that passes some changes, as far as their commits can be rolled back. */
    void notePass(RolloutTarget target, List<Change> passed) {
        long since = target.pending().since();
        long last = 0;
        for (Change change : passed) {
            last = Math.max(last, change.commit());
        }
        if (since != 0 && last >= since) {
            undecided()
                    .subSet(since, true, last, true)
                    .forEach(commit -> records.receipts().add(commit, target.path(), since));
        }
    }

    /** Returns the sequences of the commits that can still be rolled back. */
    private NavigableSet<Long> undecided() {
        if (undecided == null) {
            try {
                undecided = deadlines
                        .rollbacks(records.settings().branch(), timeline.head().commit())
                        .navigableKeySet();
            } catch (CorruptObjectException e) {
                undecided = new TreeSet<>(); // damaged deadlines roll nothing back
            }
        }
        return undecided;
    }

    /** Deletes the receipts of decided commits. The pending changes must be up to date. */
    public void dropReceipts() {
        if (!records.receipts().isEmpty()) {
            records.receipts()
                    .dropBefore(
                            undecided().isEmpty() ? Long.MAX_VALUE : undecided().first());
        }
    }

    /** Returns whether the commit of a change is a rollback, and restores a value that the target had passed. */
    boolean restores(long commit, String path, Change change, InputChanges changes) {
        CommitState state = commit == 0 || records.receipts().isEmpty() ? null : timeline.at(commit);
        OptionalLong passed = state == null
                ? OptionalLong.empty()
                : records.receipts().passedBefore(state.commit().rollsBack(), path);
        return passed.isPresent() && changes.isMadeAt(passed.getAsLong(), change);
    }

    /** Returns whether a target is due only for rollbacks that need no wave. If the history is pruned, its first missing commit decides. */
    public boolean isDueOnlyForRollbacks(TargetState row) {
        if (row.rollback() == 0 || (records.hasWaves() && !row.permit().isFree())) {
            return false;
        }
        try {
            CommitState applied = row.since() == 0 ? null : timeline.at(row.since() - 1);
            if (applied != null) {
                List<ByteString> state = digests(applied, row.path());
                for (CommitStep rollback : timeline.rollbackStepsAfter(row.since() - 1)) {
                    state = state.equals(digests(rollback.before(), row.path()))
                            ? digests(rollback.after(), row.path())
                            : state;
                }
                return state.equals(digests(timeline.head(), row.path()));
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // as for a missing commit
        }
        return row.since() == row.rollback();
    }

    private List<ByteString> digests(CommitState state, String path) {
        CallResult last = Objects.requireNonNullElse(records.result(path), CallResult.NONE);
        Stream<Read> reads =
                Stream.concat(last.input().reads().stream().map(ReadResult::read), last.droppedReads().stream());
        return Stream.concat(Stream.of(ancestors.digest(state, path)), reads.map(read -> ancestors.digest(state, read)))
                .toList();
    }
}
