package io.revtree.internal.workflow.deadline;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.Violation;
import io.revtree.deadline.DeadlineProtos.Entry;
import io.revtree.internal.check.gate.CommitInfo;
import io.revtree.internal.check.gate.Findings;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.commit.branch.Branch;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.branch.BranchUpdate;
import io.revtree.internal.commit.branch.CommitAttempt;
import io.revtree.internal.commit.branch.Draft;
import io.revtree.internal.commit.branch.HookedAttempt;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.history.index.HistoryIndex;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process's try to commit the rollback of a record. Of all such tries at most one lands: each looks for that commit below the
 * head that it goes out on, while the record still holds that history. For one use.
 */
final class RollbackAttempt implements CommitAttempt {
    /** Number of commits that may be left to replay while other commits wait. */
    private static final int BEHIND_MAX = 100;

    private final Repository repository;
    private final DeadlineRecords records;
    private final Branch branch;
    private final Entry entry;
    private final CommitObject target;
    private final RollbackCursor cursor;
    private volatile @Nullable CommitObject done;
    private volatile boolean isMerged;
    private volatile long absentAt;

    RollbackAttempt(
            Repository repository,
            HistoryIndex history,
            DeadlineRecords records,
            Branch branch,
            Entry entry,
            CommitObject target) {
        this.repository = repository;
        this.records = records;
        this.branch = branch;
        this.entry = entry;
        this.target = target;
        this.cursor = new RollbackCursor(repository, history, branch, target, List.of());
    }

    /** Returns the commit that rolled the target back, whoever made it; null if the target is a merge that somebody has made for good. */
    @Nullable
    CommitObject run() {
        catchUp();
        CommitInfo info = new CommitInfo(
                target.rollbackTransaction(),
                target.author(),
                entry.getReason() + ": " + target.id(),
                null,
                CommitInfo.Leniency.NONE,
                new Sealing(repository.settings().keyring()),
                null,
                null,
                null);
        info.sealing().admitRetiredKeys();
        Draft landed = HookedAttempt.commit(branch, info, this, null);
        return isMerged ? null : done != null ? done : landed.next().commit();
    }

    /** Returns the sequence of a head in the store that was seen without the rollback; 0 for none. */
    long absentAt() {
        return absentAt;
    }

    @Override
    public BranchUpdate onto(BranchHead head) {
        RollbackCursor.Result result = moveTo(head);
        isMerged = done == null
                && !entry.getMerged().isEmpty()
                && repository
                        .commits()
                        .with(branch.unpublished())
                        .descendsFrom(head.commit(), repository.commits().read(RecordIds.id(entry.getMerged())));
        if (isMerged || !(result instanceof RollbackTree tree)) {
            return new BranchUpdate.Change(head.tree());
        }
        String failure = Listing.ofTarget(entry.getFailedTarget());
        String body =
                failure + tree.overwritten().under("Later commits have changed these places, which stay as they are:");
        return new BranchUpdate.DeadlineEnd(tree.treeFor(head), null, findings -> body + violations(findings));
    }

    private static String violations(Findings findings) {
        Listing listing = new Listing();
        for (Violation each : findings.listed()) {
            listing.add((each.path() + " " + each.field()).strip() + ": " + each.message());
        }
        listing.addUnknown(findings.count() - findings.listed().size());
        return listing.under("These violations remain, for which any other commit would be refused:");
    }

    /** Replays most of the history while other commits go on, for as long as that gains on them. */
    private void catchUp() {
        long behind = Long.MAX_VALUE;
        long before;
        do {
            before = behind;
            long reached = moveTo(branch.refresh()).reached().sequence();
            behind = branch.refresh().commit().sequence() - reached;
        } while (done == null && behind > BEHIND_MAX && behind < before - before / 4);
    }

    private RollbackCursor.Result moveTo(BranchHead head) {
        boolean isStored = head == branch.head();
        RollbackCursor.Result result =
                cursor.moveTo(head.commit(), head.commit().schema());
        done = result instanceof RollbackCursor.Landed landed ? landed.rollback() : null;
        if (isStored && done == null) {
            absentAt = head.commit().sequence();
        }
        return result;
    }

    /** Notes in the record that the rollback may land, so that the commit cannot be confirmed after a veto. */
    @Override
    public Consumer<Draft> announcer() {
        return draft -> {
            long sequence = draft.next().commit().sequence();
            Entry now = records.change(
                    entry,
                    old -> old.getState() != Entry.State.TAKING_BACK
                            ? old
                            : old.toBuilder()
                                    .setResultSequence(Math.max(old.getResultSequence(), sequence))
                                    .clearProblem()
                                    .build());
            if (now == null || now.getState() != Entry.State.TAKING_BACK) {
                throw new DeadlineException(FaultKind.CONFLICT, "commit " + target.id() + " has ended meanwhile");
            }
        };
    }
}
