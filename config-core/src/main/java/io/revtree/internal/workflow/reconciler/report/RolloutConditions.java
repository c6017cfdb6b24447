package io.revtree.internal.workflow.reconciler.report;

import io.revtree.ConfigPath;
import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.tree.walk.Moves;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.CommitStep;
import io.revtree.internal.workflow.reconciler.due.TargetListing;
import io.revtree.internal.workflow.reconciler.due.WaveField;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.settings.CallWindow;
import io.revtree.internal.workflow.reconciler.settings.WavePolicy;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The conditions that the waves and the agents of a reconciler set for moves and for commits with a deadline. Thread-safe.
 *
 * @param name the name of the reconciler
 */
public record RolloutConditions(String name, LedgerRecords records) {

    /**
     * Refuses a move of the node {@code from} if it takes a target away from {@code vacated} that has an agent, or that is held. The device
     * of a held target could not follow until its wave comes. The records must be at the head.
     */
    void admitMove(ConfigPath from, String vacated, CallGate gate) {
        if (records.hasAgents() && TargetListing.hasAny(records, vacated)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    from + " cannot be moved, because the agents of the reconciler " + name
                            + " know their targets by path; add a node at the new path, point its agent there, and then remove the old node");
        }
        if (TargetListing.pending(records, vacated).stream().map(records::state).anyMatch(gate::isHeld)) {
            throw new ReconcilerException(
                    FaultKind.CONFLICT,
                    from + " cannot be moved while the reconciler " + name
                            + " holds a target that would move; wait for its wave, or free it with revtree rollout "
                            + name + " now PATH");
        }
    }

    /** Refuses a deadline that a change would miss even if its calls and checks took no time, and no other roll-out were in its way. */
    public void admitDeadline(CommitStep change, Duration within, Instant now) {
        WavePolicy policy = records.settings().waves();
        CallWindow window = CallWindow.parse(policy.window());
        Set<String> targets = change.madeDue(records, ReaderIndex.Filter.CURRENT);
        int waves = policy.soakMicros() == 0 ? 0 : waves(change, targets, policy);
        Instant end = targets.isEmpty() ? now : window.nextOpen(now);
        for (int i = 0; i < waves; i++) {
            end = window.nextOpen(end).plus(policy.soakMicros(), ChronoUnit.MICROS);
        }
        Duration needed = Duration.between(now, end);
        if (needed.compareTo(within) >= 0) {
            throw new DeadlineException(
                    FaultKind.INVALID,
                    "the reconciler " + name + " cannot confirm this commit within " + Deadline.text(within)
                            + ": it needs more than " + Deadline.text(needed)
                            + " for its waves, with a soak of " + WavePolicy.text(policy.soakMicros())
                            + (policy.window().isEmpty() ? "" : " and the window '" + policy.window() + "'")
                            + (needed.compareTo(Deadline.LONGEST) < 0
                                    ? "; give a longer deadline"
                                    : "; commit without a deadline, or when it needs less than 24h"));
        }
    }

    private int waves(CommitStep change, Set<String> targets, WavePolicy policy) {
        WaveField field = new WaveField(
                policy.waveBy(), TargetPattern.parse(records.settings().pattern()), change.after());
        Map<ConfigPath, ConfigPath> moves = targets.stream().anyMatch(change::removes)
                ? Moves.between(
                        change.after().schema(),
                        change.before().own().tree(),
                        change.after().own().tree())
                : Map.of();
        List<String> paths = targets.stream()
                .filter(path ->
                        !records.state(path).hasError() && !TargetPresence.isAbsent(records, records.state(path)))
                .map(path -> Moves.follow(moves, ConfigPath.parse(path)).toString())
                .distinct()
                .toList();
        Stream<Ring> rings = (policy.waveBy().isEmpty()
                        ? paths.stream()
                        : change.after().readingAhead(paths, records))
                .map(path -> field.of(path, records));
        return records.settings().waveRules().sizes().forecast(0, rings).size();
    }
}
