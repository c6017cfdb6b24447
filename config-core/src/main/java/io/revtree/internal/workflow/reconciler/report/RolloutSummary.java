package io.revtree.internal.workflow.reconciler.report;

import io.revtree.CommitId;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.workflow.reconciler.due.HaltText;
import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.Holds;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.plan.RolloutRecord;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.internal.workflow.reconciler.plan.WaveStage;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.WaveClock;
import io.revtree.internal.workflow.records.RecordIds;
import io.revtree.status.Rollout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status of one roll-out: its waves so far, the open one, a forecast of the rest, and its halt. For one use by one thread. */
final class RolloutSummary {

    private static final int NAMED_MAX = 5;
    private static final int RING_CHARS_MAX = 40;

    private final LedgerRecords records;
    private final WaveClock clock;
    private final Holds holds;
    private final RolloutRecord rollout;
    private final List<RolloutTarget> targets;
    private final @Nullable Halt halt;

    /** The targets in the open wave. */
    private final List<RolloutTarget> members;

    /** The absent targets that have failed with a change of this roll-out. They stop it as a halt does. */
    private final List<String> absentBlockers;

    private final boolean isHalted;

    /** @param targets those that have a change of the roll-out pending */
    RolloutSummary(
            LedgerRecords records,
            WaveClock clock,
            Holds holds,
            RolloutRecord rollout,
            List<RolloutTarget> targets,
            @Nullable Halt halt) {
        this.records = records;
        this.clock = clock;
        this.holds = holds;
        this.rollout = rollout;
        this.targets = targets;
        this.halt = halt;
        this.members = targets.stream()
                .filter(target -> target.isInWave() && target.countsAsDevice())
                .toList();
        this.absentBlockers = targets.stream()
                .filter(target -> target.isBlocker()
                        && target.isAbsent()
                        && !target.isInWave()
                        && target.unresolved().stream().anyMatch(change -> change.rollout() == rollout.number()))
                .map(RolloutTarget::path)
                .toList();
        this.isHalted = halt != null || !absentBlockers.isEmpty();
    }

    /** Returns whether a wave waits for a target, or will. None does for an absent or tolerated one, which is only retried. */
    static boolean isAwaited(RolloutTarget target) {
        return target.isInWave()
                || target.stage() instanceof WaveStage.Returned
                || !(target.isAbsent() || target.isTolerated());
    }

    /** Returns the changes by which a target belongs to roll-outs. For a member, those that have come since its call do not count yet. */
    static List<Change> changesOf(RolloutTarget target) {
        return Change.accountable(target.isInWave() ? target.tried() : target.changes());
    }

    Rollout status() {
        List<Rollout.Wave> waves = wavesSoFar();
        int currentWave = isHalted || !members.isEmpty() ? Math.max(1, waves.size()) : waves.size() + 1;
        // The blockers of a halt are shown in the wave in which they have failed.
        List<RolloutTarget> waiting = targets.stream()
                .filter(target -> !target.isInWave() && target.countsAsDevice() && !(isHalted && target.isBlocker()))
                .toList();
        waves.addAll(forecast(waiting));
        if (waves.size() < currentWave) {
            waves.add(new Rollout.Wave(0, 0, 0, null));
        }
        Rollout.Phase phase = phase();
        long absentOrTolerated =
                waiting.stream().filter(target -> !isAwaited(target)).count();
        return new Rollout(
                rollout.number(),
                new CommitId(RecordIds.id(rollout.start().commit())),
                CommitObject.instant(rollout.start().time()),
                currentWave,
                phase,
                endOf(phase),
                reason(),
                halt == null || halt.error().isEmpty() ? null : halt.error(),
                causes().stream().limit(NAMED_MAX).toList(),
                List.copyOf(waves),
                absentOrTolerated,
                HaltText.abbreviated(changes().map(Change::subject)),
                halt == null ? List.of() : HaltText.abbreviated(halt.places().stream()),
                heldByHalt(),
                WaveSteps.of(waves, currentWave, records.settings().waveRules().sizes()));
    }

    private List<Rollout.Wave> wavesSoFar() {
        List<Rollout.Wave> waves = new ArrayList<>();
        List<RolloutRecord.Tally> tallies = rollout.waves();
        tallies.forEach(wave -> waves.add(
                new Rollout.Wave(wave.passed() + wave.failed(), wave.passed(), wave.failed(), ring(wave.ring()))));
        if (!members.isEmpty()) {
            // Targets that have failed in the open wave have left it, and are in its tally already.
            boolean hasTally = !tallies.isEmpty()
                    && tallies.get(tallies.size() - 1).wave()
                            == records.rollouts().lastWave();
            Rollout.Wave left = hasTally ? waves.remove(waves.size() - 1) : new Rollout.Wave(0, 0, 0, null);
            long applied = members.stream()
                    .filter(member -> member.stage().isApplied())
                    .count();
            waves.add(new Rollout.Wave(
                    left.targets() + members.size(),
                    left.applied() + applied,
                    left.failed(),
                    ring(members.get(0).ring().text())));
        }
        return waves;
    }

    /** Returns the further waves, supposing that all targets which have entered one pass it. */
    private List<Rollout.Wave> forecast(List<RolloutTarget> waiting) {
        long passed =
                rollout.waves().stream().mapToLong(RolloutRecord.Tally::passed).sum();
        long underWay = targets.stream().filter(RolloutTarget::countsAsDevice).count() - waiting.size();
        Stream<Ring> rings = waiting.stream().filter(RolloutSummary::isAwaited).map(RolloutTarget::ring);
        return records.settings().waveRules().sizes().forecast(passed + underWay, rings).stream()
                .map(wave ->
                        new Rollout.Wave(wave.size(), 0, 0, ring(wave.get(0).text())))
                .toList();
    }

    private Rollout.Phase phase() {
        if (isHalted) {
            return Rollout.Phase.HALTED;
        } else if (members.isEmpty() || clock.soakEnd() == null) {
            return clock.isWindowOpen() ? Rollout.Phase.CALLING : Rollout.Phase.CLOSED;
        }
        boolean isChecked = records.settings().waves().hasCheck()
                || records.rollouts().counters().openProbes() > 0;
        return clock.hasSoaked() && isChecked ? Rollout.Phase.CHECKING : Rollout.Phase.SOAKING;
    }

    private @Nullable Instant endOf(Rollout.Phase phase) {
        return switch (phase) {
            case CALLING, CHECKING -> members.isEmpty() ? null : clock.timeout();
            case CLOSED -> clock.windowOpens();
            case SOAKING -> clock.soakEnd();
            case HALTED -> null;
        };
    }

    private @Nullable String reason() {
        return halt != null ? halt.reason() : isHalted ? HaltedTargets.ABSENT : null;
    }

    /** Returns the targets whose failures have halted the roll-out. */
    private Collection<String> causes() {
        if (halt == null || halt.isStop()) {
            return halt == null ? absentBlockers : List.of();
        }
        // The other targets of a failed check may have had the changes of other roll-outs.
        List<String> own = targets.stream()
                .filter(target -> halt.targets().contains(target.path())
                        && target.failedWith().stream().anyMatch(change -> change.rollout() == rollout.number()))
                .map(RolloutTarget::path)
                .sorted()
                .toList();
        return own.isEmpty() ? halt.targets() : own;
    }

    /** Returns the changes of the roll-out. A halt may outlast all its targets, and then has them itself. */
    private Stream<Change> changes() {
        if (halt != null && targets.isEmpty()) {
            return halt.changes().values().stream();
        }
        return targets.stream()
                .map(RolloutSummary::changesOf)
                .distinct()
                .map(changes -> changes.stream()
                        .filter(change -> change.rollout() == rollout.number())
                        .toList())
                .flatMap(own -> Change.primary(own).stream());
    }

    /** Counts the healthy targets that wait for the end of the halt. A halt also holds those of other roll-outs in its places. */
    private long heldByHalt() {
        return (halt == null ? targets : records.rollouts().needingWave())
                .stream()
                        .filter(target ->
                                holds.isHalted(target) && (halt == null || halt.holds(target)) && !target.isBlocker())
                        .count();
    }

    /** Returns a ring as it is shown; null if it is unset. */
    private static @Nullable String ring(String text) {
        return text.isEmpty() ? null : HaltText.shortened(text, RING_CHARS_MAX);
    }
}
