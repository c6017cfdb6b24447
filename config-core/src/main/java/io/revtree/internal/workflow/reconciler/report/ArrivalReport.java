package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.internal.bridge.OwnTargets;
import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.status.Arrival;
import io.revtree.store.BlobId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** The answers about commits: how many of their targets have yet to apply them, and whether they can be confirmed. Thread-safe. */
public final class ArrivalReport {

    private final LedgerView view;
    private final LedgerRecords records;
    private final VisibleTargets visible;
    private final Map<BlobId, Progress> progress = new ConcurrentHashMap<>();

    ArrivalReport(LedgerView view) {
        this.view = view;
        this.records = view.records();
        this.visible = view.visible();
    }

    /**
     * Returns how far commits have arrived.
     *
     * @param isShown whether the caller may know that a commit was rolled back
     */
    public List<Arrival> of(
            Repository repository,
            List<CommitObject> commits,
            Predicate<CommitObject> isShown,
            DeadlineGuard deadlines) {
        CommitObject newest = view.head().commit();
        Timeline timeline = new Timeline(repository, view.head());
        LedgerView.Totals sums = view.totals();
        // A rollback names its commit by the sequence, which a commit of a merged branch can have too.
        List<CommitObject> own = commits.stream()
                .filter(commit -> repository.commits().isFirstParentAncestor(commit, newest))
                .toList();
        Map<Long, CommitObject> rollbacks = timeline.rollbacksAfter(
                own.stream().mapToLong(CommitObject::sequence).min().orElse(newest.sequence()));
        NavigableMap<Long, Long> undecided = rollbacks(deadlines);
        // Without a check, a halt or a failure, a wait for a large roll-out need not read its pending changes.
        boolean needsRollouts = RolloutReport.hasCheck(records) || RolloutReport.mayBeHalted(records);
        ArrivalCount arrivals =
                new ArrivalCount(records, visible, timeline, sums.due(), needsRollouts ? view.rollouts() : null);
        return commits.stream()
                .map(commit -> {
                    long at = timeline.arrivalOf(commit);
                    CommitObject rollback = own.contains(commit) ? rollbacks.get(at) : null;
                    return arrivals.of(
                            new CommitId(commit.id()),
                            at,
                            sums.targets(),
                            covered(repository, at, undecided).waiting(records).size(),
                            rollback != null && isShown.test(commit) ? new CommitId(rollback.id()) : null,
                            commits.size() == 1);
                })
                .toList();
    }

    /** Returns the state of the targets that a commit made due. */
    public Progress progress(Repository repository, CommitObject commit, DeadlineGuard deadlines) {
        if (!view.hasHead()
                || !repository
                        .commits()
                        .isFirstParentAncestor(commit, view.head().commit())) {
            return Progress.UNKNOWN;
        }
        Progress known = progress.get(commit.id());
        if (known == null) {
            CommitStep step = new Timeline(repository, view.head()).stepTo(commit.sequence());
            if (step == null) {
                return Progress.UNKNOWN;
            }
            known = new CommitProgress(records, step).judge();
            progress.put(commit.id(), known);
        }
        return covered(repository, commit.sequence(), rollbacks(deadlines)).limit(known, records);
    }

    public Map<CommitId, OwnTargets> ownTargets(
            Repository repository, List<CommitObject> commits, OwnTargetIndex index, DeadlineGuard deadlines) {
        NavigableMap<Long, Long> undecided = rollbacks(deadlines);
        LongFunction<List<String>> covered =
                at -> covered(repository, at, undecided).waiting(records);
        return index.of(commits, records, new Timeline(repository, view.head()), visible, covered);
    }

    private NavigableMap<Long, Long> rollbacks(DeadlineGuard deadlines) {
        try {
            return deadlines.rollbacks(records.settings().branch(), view.head().commit());
        } catch (CorruptObjectException e) {
            return Collections.emptyNavigableMap(); // damaged deadlines confirm nothing, and roll nothing back
        }
    }

    private CoveredTargets covered(Repository repository, long sequence, NavigableMap<Long, Long> rollbacks) {
        return new CoveredTargets(repository, records, new Timeline(repository, view.head()), sequence, rollbacks);
    }
}
