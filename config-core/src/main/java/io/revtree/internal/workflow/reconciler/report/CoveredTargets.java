package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.commit.branch.DeadlineGuard;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.tree.diff.ChangedFields;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The targets that have skipped a value of a commit which waits for its confirmation, and may still get it. Immutable.
 *
 * <p>Suppose commit 5 sets {@code mtu=90} and commit 6 sets {@code mtu=1500}, both with a deadline, and a switch applies only commit 6. That
 * must not confirm commit 5: the rollback of commit 6 would bring the untried 90 to the switch. Commit 6 <em>covers</em> commit 5 there.
 */
final class CoveredTargets {
    private final long sequence;

    /** The sequence of the rollback that each target has to apply; {@link DeadlineGuard#UNDECIDED} until there is one. */
    private final Map<String, Long> needed = new HashMap<>();

    /**
     * Finds the covered targets of one commit.
     *
     * @param rollbacks the answer of {@link DeadlineGuard#rollbacks}
     */
    CoveredTargets(
            Repository repository,
            LedgerRecords records,
            Timeline timeline,
            long sequence,
            NavigableMap<Long, Long> rollbacks) {
        this.sequence = sequence;
        Map<Long, Long> later = rollbacks.tailMap(sequence, false);
        CommitStep step = later.isEmpty() || !Objects.equals(rollbacks.get(sequence), DeadlineGuard.UNDECIDED)
                ? null
                : timeline.stepTo(sequence);
        if (step == null) {
            return;
        }
        Set<String> targets = step.madeDue(records, ReaderIndex.Filter.ALL);
        ChangedFields values = changedBy(step);
        later.forEach((at, rollback) -> {
            CommitStep cover = timeline.stepTo(at);
            if (cover == null || !changedBy(cover).overlaps(values)) {
                return;
            }
            for (String path : cover.madeDue(records, ReaderIndex.Filter.ALL)) {
                if (targets.contains(path) && !isAppliedBefore(repository, records.result(path), at)) {
                    needed.merge(path, rollback, Math::max);
                }
            }
        });
    }

    private static ChangedFields changedBy(CommitStep step) {
        return new ChangedFields(step.before().tree(), step.after().tree());
    }

    /** Returns whether the last successful call had the waiting commit, and not yet a later one. */
    private boolean isAppliedBefore(Repository repository, @Nullable CallResult last, long later) {
        CommitObject applied = last == null || !last.hasApplied()
                ? null
                : repository.commits().find(RecordIds.id(last.applied().commit()));
        return applied != null && applied.sequence() >= sequence && applied.sequence() < later;
    }

    /** Returns the targets that still lack a value, although their records alone do not show that they wait for the commit. */
    List<String> waiting(LedgerRecords records) {
        return needed.entrySet().stream()
                .filter(target -> {
                    TargetState row = records.pending(target.getKey());
                    long since = row == null || row.isDrifted() ? DeadlineGuard.UNDECIDED : row.since();
                    return sequence < since && since <= target.getValue();
                })
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the progress of the commit, given the one that its other targets have made. */
    Progress limit(Progress others, LedgerRecords records) {
        List<String> waiting = waiting(records);
        for (String path : waiting) {
            TargetState row = records.pending(path);
            if (row != null && row.trouble().refusedBefore() > Objects.requireNonNull(needed.get(path))) {
                return new Progress(true, false, path, row.trouble().error());
            }
        }
        return waiting.isEmpty() ? others : others.unapplied();
    }
}
