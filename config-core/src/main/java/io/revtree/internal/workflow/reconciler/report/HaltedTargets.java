package io.revtree.internal.workflow.reconciler.report;

import io.revtree.internal.workflow.reconciler.plan.Change;
import io.revtree.internal.workflow.reconciler.plan.Halt;
import io.revtree.internal.workflow.reconciler.plan.Holds;
import io.revtree.internal.workflow.reconciler.plan.RolloutState;
import io.revtree.internal.workflow.reconciler.plan.RolloutTarget;
import io.revtree.status.Rollout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A halt with its targets. Immutable.
 *
 * @param failed those that have caused it and still want a change with which they have failed, by path
 * @param held the sound ones that wait for its end
 * @param carriers all that wait for its end, also the failed ones
 */
public record HaltedTargets(
        Halt halt, List<RolloutTarget> failed, List<RolloutTarget> held, List<RolloutTarget> carriers) {

    static final String ABSENT = "a target that has failed with this change is absent";

    /** Returns all halts, the oldest first. A failed target that is absent stops its roll-outs as a halt does, and counts as one. */
    static List<HaltedTargets> all(RolloutState state, Holds holds, List<Rollout> open) {
        Set<Long> halted = open.stream()
                .filter(rollout -> rollout.phase() == Rollout.Phase.HALTED)
                .map(Rollout::number)
                .collect(Collectors.toSet());
        if (halted.isEmpty()) {
            return List.of();
        }
        List<RolloutTarget> waiting =
                state.needingWave().stream().filter(holds::isHalted).toList();
        List<HaltedTargets> all = new ArrayList<>();
        state.halts().forEach(halt -> all.add(of(state, halt, waiting, halt::holds)));
        Halt absence = ofAbsentBlockers(state, halted);
        if (!absence.targets().isEmpty()) {
            all.add(of(state, absence, waiting, target -> holds.halt(target) == null));
        }
        return Collections.unmodifiableList(all);
    }

    private static HaltedTargets of(
            RolloutState state, Halt halt, List<RolloutTarget> waiting, Predicate<RolloutTarget> isHeld) {
        List<RolloutTarget> carriers = waiting.stream().filter(isHeld).toList();
        return new HaltedTargets(
                halt,
                halt.targets().stream()
                        .flatMap(path -> Stream.ofNullable(halt.isStop() ? null : state.target(path)))
                        .filter(target -> target.unresolved().stream()
                                .anyMatch(change -> halt.changes().containsKey(change.id())))
                        .sorted(Comparator.comparing(RolloutTarget::path))
                        .toList(),
                carriers.stream().filter(target -> !target.isBlocker()).toList(),
                carriers);
    }

    private static Halt ofAbsentBlockers(RolloutState state, Set<Long> halted) {
        Set<Long> withoutHalt = new HashSet<>(halted);
        state.halts().forEach(halt -> halt.rollouts().forEach(withoutHalt::remove));
        Map<Long, Change> changes = new TreeMap<>();
        Set<String> targets = new TreeSet<>();
        for (RolloutTarget target : state.needingWave()) {
            if (target.isBlocker() && target.isAbsent() && !target.isInWave()) {
                for (Change change : target.unresolved()) {
                    if (withoutHalt.contains(change.rollout())) {
                        changes.putIfAbsent(change.id(), change);
                        targets.add(target.path());
                    }
                }
            }
        }
        return new Halt(0, state.lastWave(), Halt.Cause.TIMED_OUT, ABSENT, "", changes, Set.of(), targets);
    }
}
