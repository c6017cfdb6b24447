package io.revtree.internal.workflow.reconciler.plan;

import io.revtree.internal.workflow.reconciler.plan.RolloutEvent.OfWave;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The opening and closing of waves. One wave is open at a time, and the caller decides when its time is over. Not thread-safe. */
public final class WaveCycle {

    private final RolloutState state;
    private final WaveRules rules;
    private final RolloutGrouping grouping;
    private final Halts halts;
    private final Planner.PassListener onPass;

    WaveCycle(RolloutState state, WaveRules rules, RolloutGrouping grouping, Halts halts, Planner.PassListener onPass) {
        this.state = state;
        this.rules = rules;
        this.grouping = grouping;
        this.halts = halts;
        this.onPass = onPass;
    }

    /** Chooses the next wave and the retries beside it, unless a wave is open or nothing has happened since the last choice. */
    public void open() {
        if (!state.needsChoice()) {
            return;
        }
        // 1. Fail the targets that fell silent after an interrupted call. They are in no wave, so no time-out would.
        state.needingWave().stream()
                .filter(target -> target.isAbsent()
                        && target.hasFailed(Failure.Cause.INTERRUPTED)
                        && target.isBlocker()
                        && !target.awaitsVerdict())
                .forEach(target -> state.apply(target.path(), OfWave.FELL_SILENT));

        // 2. Begin the halts that follow from all failures, and from withdrawn changes.
        Set<String> recoveringPlaces = halts.updateBeforeChoice();

        // 3. Put the parts of a script together again, and forget the passes that no pending change needs.
        grouping.reuniteUntried();
        if (!state.passed().isEmpty()) {
            state.passed().update(Map.of(), state.pendingGroups());
        }

        // 4. Choose, and give the chosen changes their roll-outs.
        state.open(WaveChoice.of(state, recoveringPlaces, rules), () -> {
            grouping.beginForWave();
            grouping.endUnused();
        });
    }

    /** Makes the wave wait for a sign of life from some of its applied members, and returns their paths. */
    public List<String> requestProbes(Predicate<RolloutTarget> members) {
        List<String> probed = state.wave().stream()
                .filter(member -> member.stage() instanceof WaveStage.Applied && members.test(member))
                .map(RolloutTarget::path)
                .toList();
        probed.forEach(path -> state.apply(path, OfWave.PROBE_REQUESTED));
        return probed;
    }

    /** Takes the members that the wave still waits for out of it, and returns them as they were. Those that were called have failed. */
    public List<RolloutTarget> timeOut() {
        List<RolloutTarget> late = state.wave().stream()
                .filter(member -> !(member.stage() instanceof WaveStage.Applied))
                .toList();
        late.forEach(member -> state.apply(member.path(), OfWave.TIMED_OUT));
        return late;
    }

    /**
     * Ends the wave, and returns whether it had an applied member.
     *
     * @param error the error of its check; null if the wave passes
     */
    public boolean close(@Nullable String error) {
        timeOut();
        halts.update();
        List<RolloutTarget> applied = state.wave();
        if (error == null) {
            pass(applied);
        } else if (!applied.isEmpty()) {
            applied.forEach(member -> state.apply(member.path(), OfWave.CHECK_FAILED));
            halts.begin(
                    grouping.tallyFailures(state.takeUnjudged()), Halt.Cause.CHECK_FAILED, "the check failed", error);
        }
        return !applied.isEmpty();
    }

    private void pass(List<RolloutTarget> members) {
        Map<String, PassedTargets.Pass> passes = new LinkedHashMap<>();
        members.forEach(member -> passes.put(
                member.path(),
                new PassedTargets.Pass(
                        member.stage().sent(),
                        isRescued(member) ? List.of() : member.provenByPass(),
                        member.sentKinds())));
        grouping.tally(members, true);
        members.forEach(member -> state.apply(member.path(), OfWave.PASSED, onPass));
        state.passed().update(passes, state.pendingGroups());
    }

    /** Returns whether a failed target passes while its halt lasts. Only its own edit can have mended it, which says nothing about others. */
    private boolean isRescued(RolloutTarget member) {
        return member.failure() != null
                && state.halts().stream()
                        .anyMatch(halt -> !halt.isStop() && halt.targets().contains(member.path()));
    }

    /**
     * Ends the halts of a roll-out at an admin's request, and counts its members and blockers as passed. This does not widen the waves of
     * their changes in other roll-outs.
     *
     * @return false if the roll-out has no halt, member or blocker
     */
    public boolean skip(long rollout) {
        Map<String, PassedTargets.Pass> passes = new LinkedHashMap<>();
        List<RolloutTarget> members = new ArrayList<>();
        for (RolloutTarget target : state.needingWave()) {
            List<Change> own = target.tried().stream()
                    .filter(change -> change.rollout() == rollout)
                    .toList();
            boolean belongs =
                    Change.accountable(target.tried()).stream().anyMatch(change -> change.rollout() == rollout);
            if (belongs && (target.isInWave() || target.isBlocker())) {
                passes.put(target.path(), new PassedTargets.Pass(own, own, target.sentKinds()));
                if (target.isInWave()) {
                    members.add(target);
                }
                state.apply(target.path(), OfWave.SKIPPED, onPass);
            }
        }
        grouping.tally(members, true);
        state.passed().update(passes, state.pendingGroups());
        return state.endHalts(halt -> halt.rollouts().contains(rollout)) || !passes.isEmpty();
    }
}
