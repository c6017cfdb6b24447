package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.device.CallGate;
import io.revtree.internal.workflow.reconciler.device.TargetPresence;
import io.revtree.internal.workflow.reconciler.due.VisibleTargets;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.ChangesCache;
import io.revtree.internal.workflow.reconciler.plan.Failure;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.Holds;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.internal.workflow.reconciler.settings.OptionList;
import io.revtree.internal.workflow.reconciler.state.TargetState;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roll-outs of a reconciler as {@code revtree rollout} shows them: their waves so far, a forecast of the rest, and the reasons for halts.
 * It reads the pending changes of all targets once. Thread-safe.
 */
public final class RolloutReport {

    private static final int NAMED_MAX = 5;
    private static final int VALUE_CHARS_MAX = 40;

    private final String name;
    private final LedgerRecords records;
    private final WaveClock clock;
    private final RolloutState state;
    private final List<RolloutTarget> needingWave;
    private final Holds holds;

    public RolloutReport(String name, LedgerRecords records, WaveClock clock) {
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

    /** Returns false if no roll-out is halted, without reading the pending changes. */
    public static boolean mayBeHalted(LedgerRecords records) {
        return !records.rollouts().halts().isEmpty()
                || records.changeSearch().hasRingProblem()
                || records.rollouts().rollouts().stream()
                        .flatMap(rollout -> rollout.waves().stream())
                        .anyMatch(wave -> wave.failed() > 0);
    }

    /** Returns the status, given the caller's due targets. A caller who reads a part of the tree must not learn of other targets. */
    Rollouts status(List<TargetState> due, VisibleTargets visible) {
        List<TargetState> held = due.stream()
                .filter(row -> new CallGate(records, clock).isHeld(row) && !TargetPresence.isAbsent(records, row))
                .toList();
        List<Rollout> open = open();
        String halted = whyHalted(open);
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
                halted == null || visible.isAll() ? halted : "a roll-out is halted; an admin sees why",
                clock.windowOpens(),
                visible.isAll() ? open : List.of(),
                unpassed()
                        .filter(target -> visible.has(target.path()) && records.pending(target.path()) == null)
                        .count(),
                TimeUnit.MICROSECONDS.toSeconds(records.settings().waves().soakMicros()));
    }

    /** Returns the called targets at which a commit has not arrived even if they are applied: they wait for the check, or have failed. */
    Stream<RolloutTarget> unpassed() {
        return needingWave.stream()
                .filter(target -> hasCheck(records)
                        ? target.isExposed()
                        : target.isBlocker() && !target.hasFailed(Failure.Cause.INTERRUPTED));
    }

    /** Returns the targets that wait for a correction, a return or an admin. */
    Stream<RolloutTarget> halted() {
        return needingWave.stream().filter(target -> holds.isHalted(target) || hasRingProblem());
    }

    /** Returns whether a roll-out is under way that does not only wait for absent targets. */
    boolean isUnderWay() {
        return !state.halts().isEmpty()
                || needingWave.stream()
                        .anyMatch(target -> isAwaited(target)
                                && absentPredecessor(target) == null
                                && target.changes().stream().anyMatch(change -> change.rollout() > 0));
    }

    private static boolean isAwaited(RolloutTarget target) {
        return target.isInWave()
                || target.stage() instanceof WaveStage.Returned
                || !(target.isAbsent() || target.isTolerated());
    }

    private @Nullable RolloutTarget absentPredecessor(RolloutTarget target) {
        RolloutTarget before = holds.predecessor(target);
        return before != null && before.isAbsent() ? before : null;
    }

    private boolean hasRingProblem() {
        return records.changeSearch().hasRingProblem();
    }

    /** Returns why an operator is needed, with the remedy; null if none is. */
    public @Nullable String whyHalted() {
        return whyHalted(open());
    }

    private @Nullable String whyHalted(List<Rollout> open) {
        if (hasRingProblem()) {
            return "no wave opens, because --wave-by cannot order the targets: "
                    + records.changeSearch().ringProblem() + "; start the reconciler with another field";
        }
        Rollout newest = open.stream()
                .filter(each -> each.phase() == Rollout.Phase.HALTED)
                .reduce((older, newer) -> newer)
                .orElse(null);
        if (newest == null) {
            return null;
        }
        String again =
                newest.causes().stream().map(records::state).allMatch(row -> TargetPresence.isAbsent(records, row))
                        ? "bring the device back"
                        : "try it again with revtree retry " + name + " --all";
        return "roll-out " + newest.number() + " (" + String.join(", ", newest.carries()) + ") is halted in wave "
                + newest.wave() + ": " + newest.reason() + ";"
                + (newest.causes().isEmpty() ? "" : " correct or revert the change, " + again + ", or")
                + " go on with revtree rollout " + name + " next";
    }

    /** Returns why a held target gets no call. */
    String whyHeld(TargetState row, boolean seesAll) {
        RolloutTarget target = records.rollouts().target(row.path());
        if (target == null || holds.isHalted(target) || hasRingProblem()) {
            Halt halt = target == null || !seesAll ? null : holds.halt(target);
            return "waits for the end of a halt"
                    + (halt == null ? "" : " of " + String.join(", ", first(halt.places().stream())));
        }
        RolloutTarget absent = absentPredecessor(target);
        if (absent != null) {
            return "waits for " + (seesAll ? absent.path() + ", " : "")
                    + "an absent target with a lower value of --wave-by"
                    + (seesAll ? "; to go on without it: revtree rollout " + name + " now " + absent.path() : "");
        }
        return clock.windowOpens() != null ? "waits for the window" : "waits for its wave";
    }

    /** Returns the roll-outs that are halted, or have a target for which a wave will wait; the oldest first. */
    public List<Rollout> open() {
        Map<Long, List<RolloutTarget>> byRollout = new HashMap<>();
        var numbers = new ChangesCache<>(
                changes -> changes.stream().map(Change::rollout).distinct().toList());
        for (RolloutTarget target : needingWave) {
            numbers.apply(target.isInWave() ? target.tried() : target.changes())
                    .forEach(number -> byRollout
                            .computeIfAbsent(number, first -> new ArrayList<>())
                            .add(target));
        }
        Map<Long, Halt> halts = new HashMap<>();
        state.halts()
                .forEach(halt -> halt.rollouts()
                        .forEach(
                                number -> halts.merge(number, halt, (older, newer) -> newer.isStop() ? older : newer)));
        return state.rollouts().stream()
                .filter(rollout -> halts.containsKey(rollout.number())
                        || byRollout.getOrDefault(rollout.number(), List.of()).stream()
                                .anyMatch(RolloutReport::isAwaited))
                .map(rollout -> status(
                        rollout, byRollout.getOrDefault(rollout.number(), List.of()), halts.get(rollout.number())))
                .toList();
    }

    private Rollout status(RolloutRecord rollout, List<RolloutTarget> targets, @Nullable Halt halt) {
        Predicate<Change> isOwn = change -> change.rollout() == rollout.number();
        // Without a halt, a roll-out also stands still if one of its blockers is absent.
        List<String> silent = targets.stream()
                .filter(target -> target.isBlocker()
                        && target.isAbsent()
                        && !target.isInWave()
                        && target.unresolved().stream().anyMatch(isOwn))
                .map(RolloutTarget::path)
                .toList();
        boolean isHalted = halt != null || !silent.isEmpty();

        // The waves so far, the open one, and a forecast for the targets that still wait.
        List<RolloutTarget> members = targets.stream()
                .filter(target -> target.isInWave() && target.countsAsDevice())
                .toList();
        List<Rollout.Wave> waves = wavesSoFar(rollout, members);
        int present = isHalted || !members.isEmpty() ? Math.max(1, waves.size()) : waves.size() + 1;
        List<RolloutTarget> waiting = targets.stream()
                .filter(target -> !target.isInWave() && target.countsAsDevice() && !(isHalted && target.isBlocker()))
                .toList();
        long reached =
                rollout.waves().stream().mapToLong(RolloutRecord.Tally::passed).sum()
                        + targets.stream().filter(RolloutTarget::countsAsDevice).count()
                        - waiting.size();
        records.settings()
                .waveRules()
                .sizes()
                .forecast(
                        reached,
                        waiting.stream().filter(RolloutReport::isAwaited).map(RolloutTarget::ring))
                .forEach(wave -> waves.add(
                        new Rollout.Wave(wave.size(), 0, 0, value(wave.get(0).text()))));
        if (waves.size() < present) {
            waves.add(new Rollout.Wave(0, 0, 0, null));
        }
        Rollout.Phase phase = isHalted ? Rollout.Phase.HALTED : phase(!members.isEmpty());
        Instant until = switch (phase) {
            case CALLING, CHECKING -> members.isEmpty() ? null : clock.timeout();
            case CLOSED -> clock.windowOpens();
            case SOAKING -> clock.soakEnd();
            case HALTED -> null;
        };
        Stream<Change> carried = halt != null && targets.isEmpty()
                ? halt.changes().values().stream()
                : targets.stream()
                        .map(target -> target.isInWave() ? target.tried() : target.changes())
                        .distinct()
                        .flatMap(changes ->
                                Change.primary(changes.stream().filter(isOwn).toList()).stream());
        return new Rollout(
                rollout.number(),
                new CommitId(RecordIds.id(rollout.start().commit())),
                CommitObject.instant(rollout.start().time()),
                present,
                phase,
                until,
                halt != null ? halt.reason() : isHalted ? "a target that has failed with this change is absent" : null,
                halt == null || halt.error().isEmpty() ? null : halt.error(),
                (halt == null ? silent : halt.isStop() ? List.<String>of() : halt.targets())
                        .stream().limit(NAMED_MAX).toList(),
                List.copyOf(waves),
                waiting.stream().filter(target -> !isAwaited(target)).count(),
                first(carried.map(Change::subject)),
                halt == null ? List.of() : first(halt.places().stream()),
                (halt == null ? targets : needingWave)
                        .stream()
                                .filter(target -> holds.isHalted(target)
                                        && (halt == null || halt.holds(target))
                                        && !target.isBlocker())
                                .count());
    }

    private List<Rollout.Wave> wavesSoFar(RolloutRecord rollout, List<RolloutTarget> members) {
        List<Rollout.Wave> waves = new ArrayList<>();
        rollout.waves()
                .forEach(wave -> waves.add(new Rollout.Wave(
                        wave.passed() + wave.failed(), wave.passed(), wave.failed(), value(wave.ring()))));
        if (!members.isEmpty()) {
            boolean hasVerdicts =
                    !waves.isEmpty() && rollout.waves().get(waves.size() - 1).wave() == state.lastWave();
            Rollout.Wave judged = hasVerdicts ? waves.remove(waves.size() - 1) : new Rollout.Wave(0, 0, 0, null);
            long applied = members.stream()
                    .filter(member -> member.stage().isApplied())
                    .count();
            waves.add(new Rollout.Wave(
                    judged.targets() + members.size(),
                    judged.applied() + applied,
                    judged.failed(),
                    value(members.get(0).ring().text())));
        }
        return waves;
    }

    private Rollout.Phase phase(boolean hasMembers) {
        if (!hasMembers || clock.soakEnd() == null) {
            return clock.windowOpens() == null ? Rollout.Phase.CALLING : Rollout.Phase.CLOSED;
        }
        return clock.hasSoaked()
                        && (records.settings().waves().hasCheck()
                                || state.counters().openProbes() > 0)
                ? Rollout.Phase.CHECKING
                : Rollout.Phase.SOAKING;
    }

    private static List<String> first(Stream<String> names) {
        List<String> all = names.distinct().sorted().toList();
        return all.size() <= NAMED_MAX
                ? all
                : Stream.concat(all.stream().limit(NAMED_MAX - 1), Stream.of((all.size() - NAMED_MAX + 1) + " more"))
                        .toList();
    }

    private static @Nullable String value(String ring) {
        if (ring.codePointCount(0, ring.length()) > VALUE_CHARS_MAX) {
            return ring.substring(0, ring.offsetByCodePoints(0, VALUE_CHARS_MAX)) + "…";
        }
        return ring.isEmpty() ? null : ring;
    }
}
