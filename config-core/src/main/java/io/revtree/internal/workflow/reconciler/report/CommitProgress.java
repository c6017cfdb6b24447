package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.device.PendingMoves;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.PendingChangeGroup;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The decision whether a commit with a deadline is applied, has failed, or still waits, by the targets that it has made due. For one use by
 * one thread.
 */
final class CommitProgress {

    static final int NAMED_MAX = 5;

    private final LedgerRecords records;
    private final long at;
    private final Set<String> targets;
    private final Map<PendingChangeGroup, Long> passed;

    CommitProgress(LedgerRecords records, CommitStep step) {
        this.records = records;
        this.at = step.sequence();
        this.passed = records.rollouts().passed().counts();
        this.targets = step.madeDue(records, ReaderIndex.Filter.at(at));
    }

    Progress judge() {
        List<TargetState> lacking =
                targets.stream().map(records::state).filter(this::lacksCommit).toList();
        for (TargetState row : lacking) {
            RolloutTarget target = records.rollouts().target(row.path());
            if (row.trouble().refusedBefore() > at
                    && row.since() <= at
                    && (target == null || isBlamedFor(target.failedWith(), List.of(target)))) {
                return new Progress(true, false, row.path(), row.trouble().error());
            }
        }
        for (Halt halt : records.rollouts().halts()) {
            String cause = lacking.stream()
                    .map(TargetState::path)
                    .filter(halt.targets()::contains)
                    .findFirst()
                    .orElse(null);
            if (cause != null && !halt.isStop() && isBlamedFor(suspects(halt), targetsOf(halt))) {
                return new Progress(
                        true,
                        false,
                        cause,
                        halt.reason() + (halt.error().isEmpty() ? "" : ": " + halt.error()),
                        true,
                        List.of());
            }
        }
        // A copy does not know what the devices have, not even those that it has no record of.
        boolean isApplied = lacking.size() < targets.size()
                && lacking.stream().allMatch(row -> isExcused(records, row))
                && !records.position().isIncomplete()
                && records.pause().reason() != PauseState.Reason.COPY;
        return new Progress(
                !targets.isEmpty(),
                isApplied,
                null,
                null,
                false,
                lacking.stream()
                        .filter(row -> row.hasError() || TargetPresence.isAbsent(records, row))
                        .limit(NAMED_MAX)
                        .map(TargetState::path)
                        .toList());
    }

    /** The halt of a new target has only its addition, although a later commit may have caused the failure. */
    private List<Change> suspects(Halt halt) {
        Stream<Change> ofNewTargets =
                targetsOf(halt).stream().filter(RolloutTarget::isNew).flatMap(target -> target.failedWith().stream());
        return Stream.concat(halt.changes().values().stream(), ofNewTargets).toList();
    }

    /** Returns whether the commit has targets, and all of them are excused, so that no device would have tried it. */
    boolean isUntried() {
        return !targets.isEmpty()
                && targets.stream().map(records::state).allMatch(row -> lacksCommit(row) && isExcused(records, row));
    }

    private List<RolloutTarget> targetsOf(Halt halt) {
        return halt.targets().stream()
                .flatMap(path -> Stream.ofNullable(records.rollouts().target(path)))
                .toList();
    }

    private boolean lacksCommit(TargetState row) {
        RolloutTarget target = records.rollouts().target(row.path());
        return (!row.isApplied() && !row.isDrifted() && row.since() <= at)
                || (target != null && target.pending().since() <= at);
    }

    /**
     * Returns whether {@code --excuse-absent} lets a commit be confirmed without a target. A device that has fallen silent after its call is
     * never excused, since the commit may have cut it off. Nor is the new path of a move, which has not been tried yet.
     */
    static boolean isExcused(LedgerRecords records, TargetState row) {
        if (!records.settings().excusesAbsent()
                || row.isApplied()
                || !TargetPresence.isAbsent(records, row)
                || PendingMoves.waitsForRemoval(records, row)
                || (row.trouble().attempts() > 0 && !row.trouble().isAbsence())) {
            return false;
        }
        RolloutTarget target = records.rollouts().target(row.path());
        return target == null
                || !(target.isInWave()
                        || (target.isBlocker() && !target.unresolved().isEmpty()));
    }

    /**
     * Returns whether a failure can only be the fault of this commit. If a switch fails with the changes of two commits, and only one of them
     * has passed on another switch of its kind, the other commit gets the blame.
     */
    private boolean isBlamedFor(Collection<Change> failed, List<RolloutTarget> where) {
        List<Change> all = failed.stream()
                .filter(change -> change.kind() != Change.Kind.REPETITION)
                .toList();
        Set<Change> unpassedInKind = where.stream()
                .flatMap(target -> target.failedWith().stream()
                        .filter(change -> !PendingChangeGroup.hasPassed(change, target.kinds(), passed)))
                .collect(Collectors.toSet());
        List<Change> unpassed = all.stream()
                .filter(change ->
                        unpassedInKind.contains(change) || !PendingChangeGroup.hasPassed(change, List.of(), passed))
                .toList();
        return !all.isEmpty()
                && (unpassed.isEmpty() ? all : unpassed)
                        .stream().allMatch(change -> change.commit() == at || change.commit() == 0);
    }
}
