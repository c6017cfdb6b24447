package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.PrunedRevisionException;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.status.Arrival;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The count of the targets that commits have yet to reach, as one caller sees them. For one use by one thread. */
final class ArrivalCount {

    private final LedgerRecords records;
    private final VisibleTargets visible;
    private final Timeline timeline;
    private final HiddenTargets hiddenTargets;
    private final List<TargetState> due;
    private final List<RolloutTarget> unpassed;
    private final List<RolloutTarget> halted;

    /** The targets of the commit in question, once they are needed. */
    private final Map<Long, Set<String>> ownTargets = new HashMap<>();

    /** @param due the caller's due targets */
    ArrivalCount(
            LedgerRecords records,
            VisibleTargets visible,
            Timeline timeline,
            List<TargetState> due,
            @Nullable RolloutReport rollouts) {
        this.records = records;
        this.visible = visible;
        this.timeline = timeline;
        this.hiddenTargets = new HiddenTargets(records, visible, timeline);
        this.due = due;
        this.unpassed = rollouts == null ? List.of() : rollouts.unpassed().toList();
        this.halted = rollouts == null ? List.of() : rollouts.halted().toList();
    }

    /**
     * Returns the arrival of a commit.
     *
     * @param at the sequence at which the branch got it; negative if it never has
     * @param covered the number of its {@link CoveredTargets} that wait
     * @param namesTargets whether to name targets, which needs the change of the commit
     */
    Arrival of(
            CommitId commit, long at, long targets, long covered, @Nullable CommitId rollback, boolean namesTargets) {
        ownTargets.clear();
        // A commit has arrived when no target lacks it or an earlier commit, and none of them still waits for the check
        // of its wave.
        List<TargetState> hidden = hiddenTargets.waitingFor(at);
        List<TargetState> waiting = Stream.concat(due.stream().filter(row -> row.since() <= at), hidden.stream())
                .toList();
        List<RolloutTarget> called = unpassed.stream()
                .filter(target -> target.pending().since() <= at
                        && (visible.has(target.path()) || isOf(target, at))
                        && !isDue(target.path(), at))
                .toList();
        // Damage may hide targets, which count as one that waits.
        long unknown = at >= 0 && records.position().isIncomplete() ? 1 : 0;
        // Absent targets may be excused, but only if some target has tried the commit.
        List<TargetState> excusable = waiting.stream()
                .filter(row -> CommitProgress.isExcused(records, row))
                .toList();
        boolean isUntried = !excusable.isEmpty()
                && ask(at, step -> new CommitProgress(records, step).isUntried(), excusable.size() >= targets);
        List<TargetState> excused = isUntried ? List.of() : excusable;
        // The operator is told the names of the failing and absent targets that this commit itself has changed.
        Stream<TargetState> stragglers = waiting.stream()
                .filter(row -> (row.hasError() || TargetPresence.isAbsent(records, row))
                        && (isUntried || !CommitProgress.isExcused(records, row)))
                .filter(row -> changes(at, row.path()));
        return new Arrival(
                commit,
                at >= 0,
                at < 0
                        ? 0
                        : targets
                                + hidden.size()
                                + called.stream()
                                        .filter(target -> !visible.has(target.path()))
                                        .count()
                                + unknown,
                waiting.size() - excused.size() + called.size() + covered + unknown,
                waiting.stream().filter(TargetState::hasError).count(),
                rollback,
                halted.stream().filter(target -> isOf(target, at)).count()
                        + waiting.stream()
                                .filter(row -> row.isDisputed() && changes(at, row.path()))
                                .count(),
                namesTargets ? names(stragglers) : List.of(),
                namesTargets ? names(excused.stream()) : List.of());
    }

    /**
     * Returns whether a target has yet to pass a commit, or a later one that may have replaced its change. The first changes of a new
     * reconciler name no commit.
     */
    private boolean isOf(RolloutTarget target, long at) {
        return target.pending().since() <= at
                && target.changes().stream()
                        .anyMatch(change ->
                                change.commit() >= at || (change.commit() == 0 && changes(at, target.path())));
    }

    private boolean changes(long at, String path) {
        return ask(
                at,
                step -> ownTargets
                        .computeIfAbsent(at, first -> step.madeDue(records, ReaderIndex.Filter.ALL))
                        .contains(path),
                true);
    }

    private boolean isDue(String path, long at) {
        TargetState row = records.pending(path);
        return row != null && !row.isDrifted() && row.since() <= at;
    }

    private List<String> names(Stream<TargetState> rows) {
        return rows.map(TargetState::path)
                .filter(visible::has)
                .limit(CommitProgress.NAMED_MAX)
                .toList();
    }

    private boolean ask(long at, Predicate<CommitStep> question, boolean ifPruned) {
        try {
            CommitStep step = at <= 0 ? null : timeline.stepTo(at);
            return step == null ? ifPruned : question.test(step);
        } catch (CorruptObjectException | PrunedRevisionException e) {
            return ifPruned;
        }
    }
}
