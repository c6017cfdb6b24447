package io.revtree.internal.workflow.due;

import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.ledger.LedgerProtos.WaveCount;
import java.util.ArrayList;
import java.util.List;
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
    private static final String ROLLBACK = "rollback";

    private final Records records;
    private final Header.Builder header;
    private final LongSupplier now;
    private final List<String> lasting = new ArrayList<>();

    private Alarms(Records records, LongSupplier now) {
        this.records = records;
        this.header = records.header();
        this.now = now;
    }

    /** Adds an alarm for each halt and brake that has none, and returns the records. */
    public static Records raise(Records records, LongSupplier now) {
        Alarms alarms = new Alarms(records, now);
        alarms.raiseBrake();
        records.header().getStagingOrBuilder().getRolloutsList().forEach(alarms::raiseHalt);
        alarms.raiseHeldRollback();
        records.header().clearRaised().addAllRaised(alarms.lasting);
        return records;
    }

    private void raiseBrake() {
        switch (header.getPause()) {
            case FAILURES -> raiseBrake("too many targets have failed", Pending::getCountsAsFailure);
            case REMOVALS -> raiseBrake("more than half of its targets would be removed", Pending::getCountsAsRemoval);
            case COPY ->
                raiseBrake("the tree is a copy or a restored backup, or its store has lost writes", row -> true);
            case NONE, OPERATOR, UNRECOGNIZED -> {}
        }
    }

    private void raiseBrake(String reason, Predicate<Pending> isCause) {
        note(header.getPause().name(), () -> causedBy(isCause).setIsBrake(true).setReason(reason));
    }

    private void raiseHalt(OpenRollout rollout) {
        raiseHalt(rollout, "halt", rollout.getHalt());
        raiseHalt(rollout, "stop", rollout.getStop().split(": ", 2)[0]); // an error may follow, and quote a value
    }

    private void raiseHalt(OpenRollout rollout, String kind, String reason) {
        int wave = rollout.getWave() + 1;
        if (!reason.isEmpty()) {
            note(
                    kind + " " + rollout.getNumber() + " " + wave,
                    () -> Alarm.newBuilder()
                            .setReason("roll-out " + rollout.getNumber() + ", wave " + wave + ": " + reason)
                            .setCommit(rollout.getCommit())
                            .setTargets(rollout.getWavesList().stream()
                                    .skip(rollout.getAccepted())
                                    .mapToLong(WaveCount::getFailed)
                                    .sum())
                            .addAllPaths(rollout.getCausesList()));
        }
    }

    private void raiseHeldRollback() {
        if (header.getStagedRollbacks() > 0) {
            Holds holds = records.holds(now.getAsLong());
            Predicate<Pending> isHeld = row -> Holds.isStagedRollback(row) && holds.of(row) != null;
            if (header.getRaisedList().contains(ROLLBACK) || records.pending().anyMatch(isHeld)) {
                note(ROLLBACK, () -> causedBy(isHeld).setReason("another change holds a rollback"));
            }
        }
    }

    private Alarm.Builder causedBy(Predicate<Pending> isCause) {
        return Alarm.newBuilder()
                .setTargets(records.pending().filter(isCause).count())
                .addAllPaths(records.pending()
                        .filter(isCause)
                        .limit(PATHS_MAX)
                        .map(Records::path)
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
