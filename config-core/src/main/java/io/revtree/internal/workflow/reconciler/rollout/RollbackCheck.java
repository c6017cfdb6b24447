package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.CorruptObjectException;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.ResealedAncestors;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.ReadDigest;
import io.revtree.ledger.LedgerProtos.Receipt;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tests by which a deadline's rollback is told from a change that no device has tried. Not thread-safe. */
public final class RollbackCheck {

    private final LedgerRecords records;
    private final Timeline timeline;
    private final ResealedAncestors ancestors;
    private final DeadlineGuard deadlines;
    private @Nullable NavigableSet<Long> undecided;

    public RollbackCheck(LedgerRecords records, Timeline timeline, ResealedAncestors ancestors, DeadlineGuard deadlines) {
        this.records = records;
        this.timeline = timeline;
        this.ancestors = ancestors;
        this.deadlines = deadlines;
    }

    /** Notes which state a target had passed before the commits that it has passed now, if these can be rolled back. */
    void notePass(RolloutTarget carrier) {
        long since = carrier.load().since();
        long last = 0;
        for (Change change : carrier.tried()) {
            last = Math.max(last, change.commit());
        }
        for (long commit :
                since == 0 || last < since ? Set.<Long>of() : undecided().subSet(since, true, last, true)) {
            String key = key(commit, carrier.path());
            if (records.receipts().get(key) == null) {
                records.receipts()
                        .putUnchecked(
                                key,
                                Receipt.newBuilder().setKey(key).setSince(since).build());
            }
        }
    }

    private NavigableSet<Long> undecided() {
        if (undecided == null) {
            try {
                undecided = deadlines
                        .rollbacks(records.header().getBranch(), timeline.head().commit())
                        .navigableKeySet();
            } catch (CorruptObjectException e) {
                undecided = new TreeSet<>(); // damaged deadlines roll nothing back
            }
        }
        return undecided;
    }

    /** Deletes the receipts of decided commits. The carriers must be up to date. */
    public void dropReceipts() {
        if (records.receipts().size() > 0) {
            String oldest =
                    key(undecided().isEmpty() ? Long.MAX_VALUE : undecided().first(), "");
            records.receipts()
                    .all()
                    .map(Receipt::getKey)
                    .takeWhile(key -> key.compareTo(oldest) < 0)
                    .forEach(key -> records.receipts().putUnchecked(key, null));
        }
    }

    private static String key(long commit, String path) {
        return HexFormat.of().toHexDigits(commit) + TargetKeys.key(path);
    }

    /** Returns whether a commit is a rollback, and the target had passed the value of its change. That of a correction restores the mistake. */
    boolean restores(long commit, String path, Change change, InputChanges changes) {
        CommitState state = commit == 0 || records.receipts().size() == 0 ? null : timeline.at(commit);
        Receipt receipt =
                state == null ? null : records.receipts().get(key(state.commit().rollsBack(), path));
        return receipt != null && changes.isMadeAt(receipt.getSince() - 1, change);
    }

    /** Returns whether a target lacks no other change than rollbacks that need no wave. Without the history, its first change decides. */
    public boolean areAllChanges(TargetState row) {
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
        Stream<String> reads = Stream.ofNullable(records.result(path))
                .flatMap(last -> Stream.concat(
                        last.getReadsList().stream().map(ReadDigest::getRead), last.getDroppedList().stream()));
        return Stream.concat(
                        Stream.of(ancestors.digest(state, path)),
                        reads.map(read -> ancestors.digest(state, new Read(read))))
                .toList();
    }
}
