package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.device.Handovers;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The judgement of one commit by the targets that it has made due. For one use by one thread. */
final class CommitProgress {

    static final int NAMED_MAX = 5;

    private final LedgerRecords records;
    private final long at;
    private final Set<String> targets;
    private final Map<Long, Long> proofs;

    CommitProgress(LedgerRecords records, CommitStep step) {
        this.records = records;
        this.at = step.sequence();
        this.proofs = records.rolloutState().proofs.counts();
        this.targets = step.madeDue(
                records, reader -> reader.getFrom() <= at && (reader.getUntil() == 0 || at < reader.getUntil()));
    }

    Progress judge() {
        List<TargetState> lacking =
                targets.stream().map(records::state).filter(this::lacksCommit).toList();
        for (TargetState row : lacking) {
            RolloutTarget carrier = records.carrier(row.path());
            if (row.trouble().refusedBefore() > at
                    && row.since() <= at
                    && (carrier == null || isBlamedFor(carrier.failedWith()))) {
                return new Progress(true, false, row.path(), row.trouble().error());
            }
        }
        for (Halt halt : records.rolloutState().halts.values()) {
            String cause = lacking.stream()
                    .map(TargetState::path)
                    .filter(halt.targets()::contains)
                    .findFirst()
                    .orElse(null);
            if (cause != null && !halt.isStop() && isBlamedFor(halt.changes().values())) {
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
                && !records.header().getIncomplete()
                && records.header().getPause() != Header.Pause.COPY;
        return new Progress(
                !targets.isEmpty(),
                isApplied,
                null,
                null,
                false,
                lacking.stream()
                        .filter(row -> row.hasError() || records.isAbsent(row))
                        .limit(NAMED_MAX)
                        .map(TargetState::path)
                        .toList());
    }

    /** Returns whether the commit has targets, and all of them are excused, so that no device would have tried it. */
    boolean isUntried() {
        return !targets.isEmpty()
                && targets.stream().map(records::state).allMatch(row -> lacksCommit(row) && isExcused(records, row));
    }

    private boolean lacksCommit(TargetState row) {
        RolloutTarget carrier = records.carrier(row.path());
        return (!row.isApplied() && !row.isDrifted() && row.since() <= at)
                || (carrier != null && carrier.load().since() <= at);
    }

    /** A device that has fallen silent after its call is never excused. Nor is a new path that waits for a move: it may well answer. */
    static boolean isExcused(LedgerRecords records, TargetState row) {
        if (!records.header().getExcusesAbsent()
                || row.isApplied()
                || !records.isAbsent(row)
                || Handovers.isWaiting(records, row)
                || (row.trouble().attempts() > 0 && !row.trouble().isAbsence())) {
            return false;
        }
        RolloutTarget carrier = records.carrier(row.path());
        return carrier == null
                || !(carrier.isMember()
                        || (carrier.isSuspect() && !carrier.unresolved().isEmpty()));
    }

    /** Returns whether a failure can only be the fault of this commit. A commit that has passed elsewhere is cleared by one that has not. */
    private boolean isBlamedFor(Collection<Change> failed) {
        List<Change> all = failed.stream()
                .filter(change -> change.kind() != Change.Kind.REPETITION)
                .toList();
        List<Change> unproved = all.stream()
                .filter(change -> proofs.getOrDefault(change.commitGroup(), 0L) == 0)
                .toList();
        return !all.isEmpty()
                && (unproved.isEmpty() ? all : unproved)
                        .stream().allMatch(change -> change.commit() == at || change.commit() == 0);
    }
}
