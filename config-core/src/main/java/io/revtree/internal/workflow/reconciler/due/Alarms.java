package io.revtree.internal.workflow.reconciler.due;

import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The log of a reconciler's last halts and brakes, for notifications. A halt can end within a moment, by the rollback that it causes, so
 * the transaction in which it begins must record it. Not thread-safe.
 */
public final class Alarms {

    private static final int KEPT_MAX = 100;
    private static final int PATHS_MAX = 5;
    private static final String ORDER = "order";
    private static final String DISPUTED = "disputed";
    private static final long REMINDER_MICROS = TimeUnit.HOURS.toMicros(1);

    private final LedgerRecords records;
    private final Header.Builder header;
    private final LongSupplier now;
    private final List<String> lasting = new ArrayList<>();

    private Alarms(LedgerRecords records, LongSupplier now) {
        this.records = records;
        this.header = records.header();
        this.now = now;
    }

    /** Adds an alarm for each halt and brake that has none, and returns the records. */
    public static LedgerRecords raise(LedgerRecords records, LongSupplier now) {
        Alarms alarms = new Alarms(records, now);
        alarms.raiseBrake();
        alarms.raiseHalts();
        records.header().clearRaised().addAllRaised(alarms.lasting);
        return records;
    }

    /**
     * Adds an alarm for newly disputed targets, and returns whether it did. A fleet returns in many transactions, so targets that join
     * others get one alarm an hour.
     */
    public static boolean raiseDispute(LedgerRecords records, Set<String> paths, String reason, long now) {
        boolean isKnown = records.alarms()
                        .all()
                        .anyMatch(alarm ->
                                alarm.getCondition().equals(DISPUTED) && now - alarm.getTime() < REMINDER_MICROS)
                && records.header().getDisputed() > paths.size();
        if (!isKnown) {
            Alarms alarms = new Alarms(records, () -> now);
            alarms.note(
                    DISPUTED,
                    () -> alarms.causedBy(TargetState::isDisputed)
                            .setIsBrake(true)
                            .setReason(reason));
        }
        return !isKnown;
    }

    private void raiseBrake() {
        switch (header.getPause()) {
            case FAILURES -> raiseBrake("too many targets have failed", TargetState::countsAsFailure);
            case REMOVALS -> raiseBrake("more than half of its targets would be removed", TargetState::countsAsRemoval);
            case COPY ->
                raiseBrake("the tree is a copy or a restored backup, or its store has lost writes", row -> true);
            case NONE, OPERATOR, UNRECOGNIZED -> {}
        }
    }

    private void raiseBrake(String reason, Predicate<TargetState> isCause) {
        note(header.getPause().name(), () -> causedBy(isCause).setIsBrake(true).setReason(reason));
    }

    private void raiseHalts() {
        if (!header.getStagingOrBuilder().getPlan().getProblem().isEmpty()) {
            note(
                    ORDER,
                    () -> Alarm.newBuilder()
                            .setReason("no wave opens, because the field of --wave-by cannot order the targets"));
        }
        if (records.storedRolloutState().hasEditedHalts()) {
            records.rolloutState().halts.values().forEach(halt -> note("halt " + halt.number(), () -> alarm(halt)));
        } else if (records.hasWaves()) {
            header.getRaisedList().stream()
                    .filter(condition -> condition.matches("(halt|stop|rollback).*"))
                    .forEach(lasting::add);
        }
    }

    private Alarm.Builder alarm(Halt halt) {
        RolloutRecord batch = Objects.requireNonNull(records.rolloutState().batches.get(Collections.max(halt.batches())));
        Set<String> causes = halt.isStop() ? Set.of() : halt.targets();
        return Alarm.newBuilder()
                .setReason("roll-out " + batch.number() + ", wave "
                        + Math.max(1, batch.waves().size()) + ": " + halt.reason())
                .setCommit(batch.start().commit())
                .setTargets(causes.size())
                .addAllPaths(causes.stream().limit(PATHS_MAX).toList());
    }

    private Alarm.Builder causedBy(Predicate<TargetState> isCause) {
        return Alarm.newBuilder()
                .setTargets(records.pending().filter(isCause).count())
                .addAllPaths(records.pending()
                        .filter(isCause)
                        .limit(PATHS_MAX)
                        .map(TargetState::path)
                        .toList());
    }

    private void note(String condition, Supplier<Alarm.Builder> alarm) {
        lasting.add(condition);
        if (header.getRaisedList().contains(condition)) {
            return;
        }
        List<Alarm> kept = records.alarms().all().toList();
        long previous = kept.isEmpty() ? 0 : kept.get(kept.size() - 1).getTime();
        records.alarms()
                .put(alarm.get()
                        .setTime(Math.max(now.getAsLong(), previous + 1))
                        .setPrevious(previous)
                        .setCondition(condition)
                        .setBranch(header.getBranch())
                        .build());
        if (kept.size() >= KEPT_MAX) {
            records.alarms().remove(kept.get(0));
        }
    }
}
