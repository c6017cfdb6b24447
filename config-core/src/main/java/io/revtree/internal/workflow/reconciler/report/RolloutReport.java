package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.HaltText;
import io.revtree.internal.workflow.reconciler.due.Timeline;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.ChangesCache;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.Holds;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.settings.OptionList;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answers about a reconciler's roll-outs for operators: which are open, why one is halted, and why a target is held. {@link RolloutSummary}
 * describes a single one. It reads the pending changes of all targets once. Thread-safe.
 */
public final class RolloutReport {

    private final String name;
    private final LedgerRecords records;
    private final WaveClock clock;
    private final RolloutState state;
    private final List<RolloutTarget> needingWave;
    private final Holds holds;
    private final Supplier<@Nullable Timeline> history;

    private volatile @Nullable List<Rollout> open;

    /** The text for the open wave; empty if none is open, and null until it is needed. */
    private volatile @Nullable String openWave;

    /** Creates a report that names no commits. */
    public RolloutReport(String name, LedgerRecords records, WaveClock clock) {
        this(name, records, clock, () -> null);
    }

    RolloutReport(String name, LedgerRecords records, WaveClock clock, Supplier<@Nullable Timeline> history) {
        this.history = history;
        this.name = name;
        this.records = records;
        this.clock = clock;
        this.state = records.rollouts();
        this.needingWave = state.needingWave();
        this.holds = new Holds(state, records.settings().waveRules());
    }

    /** Returns whether waves have a check. For agents, the request after a soak is one. */
    static boolean hasCheck(LedgerRecords records) {
        return records.settings().waves().hasCheck()
                || (records.hasAgents() && records.settings().waves().soakMicros() > 0);
    }

    /** Returns false only if no roll-out is halted. This quick test reads no pending changes. */
    public static boolean mayBeHalted(LedgerRecords records) {
        return !records.rollouts().halts().isEmpty()
                || records.changeSearch().hasFieldProblem()
                || records.rollouts().rollouts().stream()
                        .flatMap(rollout -> rollout.waves().stream())
                        .anyMatch(wave -> wave.failed() > 0);
    }

    /** Returns the status without the explanations of halts, given the caller's due targets. A caller who reads a part of the tree must not learn of other targets. */
    Rollouts status(List<TargetState> due, VisibleTargets visible) {
        List<TargetState> held = due.stream()
                .filter(row -> new CallGate(records, clock).isHeld(row) && !TargetPresence.isAbsent(records, row))
                .toList();
        String halted = whyHalted();
        return new Rollouts(
                OptionList.ofWaves(records.settings()),
                held.size(),
                held.stream()
                        .flatMap(row -> Stream.ofNullable(records.rollouts().target(row.path())))
                        .filter(target -> target.changes().stream().allMatch(change -> change.rollout() == 0))
                        .count(),
                held.stream()
                        .map(TargetState::sinceTime)
                        .min(Long::compare)
                        .map(CommitObject::instant)
                        .orElse(null),
                halted == null || visible.isAll()
                        ? halted
                        : "a roll-out is halted; seeing why needs the right to steer",
                clock.windowOpens(),
                visible.isAll() ? open() : List.of(),
                unpassed()
                        .filter(target -> visible.has(target.path()) && records.pending(target.path()) == null)
                        .count(),
                TimeUnit.MICROSECONDS.toSeconds(records.settings().waves().soakMicros()),
                List.of(),
                visible.isAll() ? openWave() : null);
    }

    /** Returns the targets for which a commit still waits even if their calls have succeeded: their check is to come, or has failed. */
    Stream<RolloutTarget> unpassed() {
        return needingWave.stream()
                .filter(target -> hasCheck(records)
                        ? target.isExposed()
                        : target.isBlocker() && !target.hasFailed(Failure.Cause.INTERRUPTED));
    }

    /** Returns the targets that wait for a corrected value, for an absent device, or for an admin. */
    Stream<RolloutTarget> halted() {
        return needingWave.stream().filter(target -> holds.isHalted(target) || hasFieldProblem());
    }

    /** Returns whether there is a halt, or a roll-out that has present targets to call. */
    boolean isUnderWay() {
        return !state.halts().isEmpty()
                || needingWave.stream()
                        .anyMatch(target -> RolloutSummary.isAwaited(target)
                                && absentPredecessor(target) == null
                                && target.changes().stream().anyMatch(change -> change.rollout() > 0));
    }

    private @Nullable RolloutTarget absentPredecessor(RolloutTarget target) {
        RolloutTarget before = holds.predecessor(target);
        return before != null && before.isAbsent() ? before : null;
    }

    private boolean hasFieldProblem() {
        return records.changeSearch().hasFieldProblem();
    }

    /** Returns the halts with their targets, the oldest first; none while no wave can open at all. */
    public List<HaltedTargets> halts() {
        return hasFieldProblem() ? List.of() : HaltedTargets.all(state, holds, open());
    }

    /** Returns why an operator is needed, and where to find the remedy; null if none is. */
    public @Nullable String whyHalted() {
        if (hasFieldProblem()) {
            return "no wave opens, because " + records.changeSearch().failingOption() + ": "
                    + records.changeSearch().fieldProblem() + "; start the reconciler with another field";
        }
        List<String> titles = halts().stream()
                .map(each -> "halted " + HaltText.title(each.halt()))
                .toList();
        return titles.isEmpty()
                ? null
                : String.join("; ", titles) + "; revtree status " + name + " names the suspects and the remedy";
    }

    /** Returns why a held target gets no call. */
    String whyHeld(TargetState row, boolean seesAll) {
        RolloutTarget target = records.rollouts().target(row.path());
        if (target == null || holds.isHalted(target) || hasFieldProblem()) {
            Halt halt = target == null || !seesAll ? null : holds.halt(target);
            return "waits for the end of a halt" + (halt == null ? "" : " in " + HaltText.rollouts(halt));
        }
        RolloutTarget absent = absentPredecessor(target);
        if (absent != null) {
            return "waits for " + (seesAll ? absent.path() + ", " : "")
                    + "an absent target with a lower value of --wave-by"
                    + (seesAll ? "; to go on without it: revtree rollout " + name + " now " + absent.path() : "");
        } else if (clock.windowOpens() != null) {
            return "waits for the window, which opens at " + OpenWaveText.time(clock.windowOpens());
        }
        String wave = seesAll ? openWave() : null;
        return "waits for its wave" + (wave == null ? "" : ", after " + wave);
    }

    private @Nullable String openWave() {
        String known = openWave;
        if (known == null) {
            known = state.hasOpenWave() ? new OpenWaveText(records, clock, history.get()).of(open()) : "";
            openWave = known;
        }
        return known.isEmpty() ? null : known;
    }

    /** Returns the roll-outs that are halted, or have a target for which a wave will wait; the oldest first. */
    public List<Rollout> open() {
        List<Rollout> known = open;
        if (known == null) {
            known = summaries();
            open = known;
        }
        return known;
    }

    private List<Rollout> summaries() {
        Map<Long, List<RolloutTarget>> byRollout = new HashMap<>();
        var numbers = new ChangesCache<>(
                changes -> changes.stream().map(Change::rollout).distinct().toList());
        for (RolloutTarget target : needingWave) {
            numbers.apply(RolloutSummary.changesOf(target))
                    .forEach(number -> byRollout
                            .computeIfAbsent(number, first -> new ArrayList<>())
                            .add(target));
        }
        // A roll-out with several halts shows the newest, but a failure rather than a later stop.
        Map<Long, Halt> halts = new HashMap<>();
        state.halts()
                .forEach(halt -> halt.rollouts()
                        .forEach(
                                number -> halts.merge(number, halt, (older, newer) -> newer.isStop() ? older : newer)));
        return state.rollouts().stream()
                .filter(rollout -> halts.containsKey(rollout.number())
                        || byRollout.getOrDefault(rollout.number(), List.of()).stream()
                                .anyMatch(RolloutSummary::isAwaited))
                .map(rollout -> new RolloutSummary(
                                records,
                                clock,
                                holds,
                                rollout,
                                byRollout.getOrDefault(rollout.number(), List.of()),
                                halts.get(rollout.number()))
                        .status())
                .toList();
    }
}
