package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.ByteString;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.AlarmLog;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.PauseState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The raising of one alarm for each condition that needs an operator: a halt, a brake, a dispute, or waves without an order. A halt can end
 * within a moment, by the rollback that it causes, so the transaction in which it begins must raise its alarm. Not thread-safe.
 */
public final class Alarms {

    private static final int PATHS_MAX = 5;
    private static final long REMINDER_MICROS = TimeUnit.HOURS.toMicros(1);

    // The stored names of conditions. A brake has the name of its PauseState.Reason.
    private static final String FIELD_PROBLEM = "order";
    private static final String DISPUTED = "disputed";
    private static final String HALT = "halt ";

    /** The conditions of roll-outs, with those that release 0.4 has stored. */
    private static final Pattern OF_ROLLOUTS = Pattern.compile("(halt|stop|rollback).*");

    private final LedgerRecords records;
    private final LongSupplier now;
    private final List<String> lasting = new ArrayList<>();

    private Alarms(LedgerRecords records, LongSupplier now) {
        this.records = records;
        this.now = now;
    }

    /** Adds an alarm for each halt and brake that has none. */
    public static void raise(LedgerRecords records, LongSupplier now) {
        Alarms alarms = new Alarms(records, now);
        alarms.raiseBrake();
        alarms.raiseHalts();
        records.alarms().setRaised(alarms.lasting);
    }

    /** Counts the present pause and halts as announced, since release 0.4 has raised their alarms. */
    public static void markRaised(LedgerRecords records) {
        records.alarms()
                .setRaised(Stream.concat(
                                Stream.of(records.pause().reason().name()),
                                records.rollouts().halts().stream().flatMap(Alarms::conditions))
                        .toList());
    }

    /**
     * Adds an alarm for newly disputed targets, and returns whether it did. The agents of a fleet return in many transactions, so targets that
     * join other disputed ones get at most one alarm an hour.
     */
    public static boolean raiseDispute(LedgerRecords records, Set<String> paths, String reason, long now) {
        boolean isKnown = records.alarms().hasAlarmAfter(DISPUTED, now - REMINDER_MICROS)
                && records.targets().counts().disputed() > paths.size();
        if (!isKnown) {
            new Alarms(records, () -> now).raiseForTargets(DISPUTED, reason, TargetState::isDisputed);
        }
        return !isKnown;
    }

    private void raiseBrake() {
        PauseState.Reason pause = records.pause().reason();
        switch (pause) {
            case FAILURES ->
                raiseForTargets(pause.name(), "too many targets have failed", TargetState::countsAsFailure);
            case REMOVALS ->
                raiseForTargets(
                        pause.name(), "more than half of its targets would be removed", TargetState::countsAsRemoval);
            case COPY ->
                raiseForTargets(
                        pause.name(),
                        "the tree is a copy or a restored backup, or its store has lost writes",
                        target -> true);
            case NONE, OPERATOR, UNRECOGNIZED -> {}
        }
    }

    private void raiseForTargets(String condition, String reason, Predicate<TargetState> isCause) {
        Supplier<Stream<TargetState>> causes = () -> records.targets().all().filter(isCause);
        raiseOnce(
                condition,
                () -> new AlarmLog.Content(
                        true,
                        reason,
                        ByteString.EMPTY,
                        causes.get().count(),
                        causes.get().limit(PATHS_MAX).map(TargetState::path).toList()));
    }

    private void raiseHalts() {
        if (records.changeSearch().hasFieldProblem()) {
            String reason = "no wave opens, because the field of "
                    + records.changeSearch().failingOption();
            raiseOnce(FIELD_PROBLEM, () -> new AlarmLog.Content(false, reason, ByteString.EMPTY, 0, List.of()));
        }
        if (records.rolloutTables().hasEditedHalts()) {
            records.rollouts().halts().forEach(this::raiseHalt);
        } else if (records.hasWaves()) { // the same halts last, and need not be read
            records.alarms().raised().stream()
                    .filter(OF_ROLLOUTS.asMatchPredicate())
                    .forEach(lasting::add);
        }
    }

    /** Later failures of its wave can add roll-outs to a halt, which then gets another alarm. */
    private void raiseHalt(Halt halt) {
        List<String> conditions = conditions(halt).toList();
        lasting.addAll(conditions);
        if (!records.alarms().raised().containsAll(conditions)) {
            records.alarms().add(ofHalt(halt.number()), records.settings().branch(), now.getAsLong(), content(halt));
        }
    }

    private static Stream<String> conditions(Halt halt) {
        List<Long> rollouts = halt.rollouts().size() == 1 ? List.of() : halt.rollouts();
        return Stream.concat(
                Stream.of(ofHalt(halt.number())), rollouts.stream().map(each -> ofHalt(halt.number()) + " " + each));
    }

    /** Returns the condition that the alarms of a halt have. */
    public static String ofHalt(long number) {
        return HALT + number;
    }

    private AlarmLog.Content content(Halt halt) {
        RolloutRecord rollout = Objects.requireNonNull(records.rollouts().rollout(Collections.max(halt.rollouts())));
        Set<String> causes = halt.isStop() ? Set.of() : halt.targets();
        return new AlarmLog.Content(
                false,
                HaltText.title(halt),
                rollout.start().commit(),
                causes.size(),
                causes.stream().limit(PATHS_MAX).toList());
    }

    private void raiseOnce(String condition, Supplier<AlarmLog.Content> content) {
        lasting.add(condition);
        if (!records.alarms().raised().contains(condition)) {
            records.alarms().add(condition, records.settings().branch(), now.getAsLong(), content.get());
        }
    }
}
