package io.revtree.internal.workflow.reconciler.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index of the reasons for which a target waits, apart from the wave sizes. It shows the state at the time of its creation. Immutable.
 *
 * <ul>
 *   <li>A {@link Halt} holds it.
 *   <li>A {@linkplain RolloutTarget#isBlocker blocker} has failed with a change in one of its {@linkplain PendingChangeGroup#holdingOf groups}.
 *   <li>A <em>predecessor</em> in a lower {@link Ring} has yet to pass a change in one of these groups.
 * </ul>
 *
 * <p>A {@linkplain RolloutTarget#isNew new target} that has failed, or is halted, holds only other new ones.
 */
public final class Holds {

    private final List<Halt> halts;

    /** The targets that some others wait for, by group. */
    private static final class Obstacles {

        /** One blocker for each group; a stuck one if there is any. */
        final Map<PendingChangeGroup, RolloutTarget> blockers = new HashMap<>();

        /** One target in the lowest ring for each group; a present one if there is any. */
        final Map<PendingChangeGroup, RolloutTarget> lowest = new HashMap<>();
    }

    private final Obstacles ofNewTargets = new Obstacles();
    private final Obstacles ofOthers = new Obstacles();

    public Holds(RolloutState state, WaveRules rules) {
        this.halts = state.halts();
        List<RolloutTarget> targets = state.needingWave();
        boolean hasNew = targets.stream().anyMatch(RolloutTarget::isNew);
        BinaryOperator<RolloutTarget> stuck = (one, other) -> isStuck(one) ? one : other;
        for (RolloutTarget target : targets) {
            if (target.isBlocker()) {
                for (PendingChangeGroup group : PendingChangeGroup.holdingOf(target.unresolved())) {
                    ofNewTargets.blockers.merge(group, target, stuck);
                    if (!target.isNew()) {
                        ofOthers.blockers.merge(group, target, stuck);
                    }
                }
            }
        }
        // Any new target may wait for a new blocker, if only through a further one. It must not pass that wait on to
        // the others.
        boolean hasNewBlocker = targets.stream().anyMatch(target -> target.isNew() && target.isBlocker());
        BinaryOperator<RolloutTarget> lower =
                BinaryOperator.minBy(Comparator.comparing(RolloutTarget::ring).thenComparing(RolloutTarget::isAbsent));
        for (RolloutTarget target : targets) {
            if (!target.ring().equals(Ring.UNSET)) {
                boolean holdsOthers = !target.isNew() || !(hasNewBlocker || target.isTolerated() || isHalted(target));
                for (PendingChangeGroup group : groupsThatWaitFor(target, rules)) {
                    if (hasNew) {
                        ofNewTargets.lowest.merge(group, target, lower);
                    }
                    if (holdsOthers) {
                        ofOthers.lowest.merge(group, target, lower);
                    }
                }
            }
        }
    }

    private Obstacles obstaclesOf(RolloutTarget target) {
        return target.isNew() ? ofNewTargets : ofOthers;
    }

    /**
     * Returns the groups in which higher rings wait for a target. They also wait for an absent one, since it may be half of a redundant pair.
     * That may last for weeks, so two kinds of group are left out then: its roll-outs, which later commits of other teams may join; and the
     * values with which it was added, which many other hosts get for reasons of their own.
     */
    private static Set<PendingChangeGroup> groupsThatWaitFor(RolloutTarget target, WaveRules rules) {
        if (target.isAbsent() ? rules.excusesAbsent() : target.isTolerated()) {
            return Set.of();
        }
        Set<PendingChangeGroup> groups = PendingChangeGroup.holdingOf(target.changes());
        if (target.isAbsent()) {
            target.changes().forEach(change -> groups.remove(PendingChangeGroup.ofRolloutInPlace(change)));
            initialValues(target).forEach(change -> groups.remove(PendingChangeGroup.ofValue(change)));
        }
        if (target.isTolerated()) {
            groups.removeAll(PendingChangeGroup.holdingOf(target.failedWith()));
        }
        return groups;
    }

    /** Returns the changes that came with the addition of a target. */
    private static Stream<Change> initialValues(RolloutTarget target) {
        return target.changes().stream()
                .filter(change -> change.kind() == Change.Kind.ADDITION)
                .flatMap(addition -> target.changes().stream().filter(change -> change.commit() == addition.commit()));
    }

    /** Returns the oldest halt that holds a target; null for none. */
    public @Nullable Halt halt(RolloutTarget target) {
        for (Halt halt : halts) {
            if (halt.holds(target)) {
                return halt;
            }
        }
        return null;
    }

    /** Returns whether the halts allow a call. A target that has timed out may be retried in its own halt, since only a call shows its return. */
    boolean allowsRetry(RolloutTarget target) {
        for (Halt halt : halts) {
            if (halt.holds(target)
                    && !(target.hasFailed(Failure.Cause.TIMED_OUT)
                            && !halt.isStop()
                            && halt.targets().contains(target.path()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns a blocker that has to pass before a target gets a change that is new to it; null for none. A stuck one is preferred. */
    @Nullable
    RolloutTarget blocker(RolloutTarget target) {
        Map<PendingChangeGroup, RolloutTarget> blockers = obstaclesOf(target).blockers;
        if (blockers.isEmpty()) {
            return null;
        }
        Set<PendingChangeGroup> own = PendingChangeGroup.holdingOf(target.unresolved());
        return PendingChangeGroup.holdingOf(target.changes()).stream()
                .filter(group -> !own.contains(group))
                .flatMap(group -> Stream.ofNullable(blockers.get(group)))
                .max(Comparator.comparing(this::isStuck))
                .orElse(null);
    }

    /** Returns whether a target would newly get the very value with which a blocker has failed. */
    boolean wantsFailedValue(RolloutTarget target) {
        Set<Long> own = Change.ids(target.unresolved());
        return target.changes().stream()
                .anyMatch(change -> !own.contains(change.id())
                        && obstaclesOf(target).blockers.containsKey(PendingChangeGroup.ofValue(change)));
    }

    /** Returns whether a blocker cannot enter a wave. */
    boolean isStuck(RolloutTarget blocker) {
        return blocker.isAbsent() || halt(blocker) != null;
    }

    /** Returns whether a target waits for a correction, for the return of a device, or for an admin. */
    public boolean isHalted(RolloutTarget target) {
        if (!(target.stage() instanceof WaveStage.Waiting || target.stage() instanceof WaveStage.Retrying)) {
            return false;
        }
        if (halt(target) != null) {
            return true;
        }
        RolloutTarget blocker = blocker(target);
        return blocker != null && isStuck(blocker);
    }

    /** Returns a target of a lower ring that has to pass first; null for none. An absent one is preferred. */
    public @Nullable RolloutTarget predecessor(RolloutTarget target) {
        Map<PendingChangeGroup, RolloutTarget> lowest = obstaclesOf(target).lowest;
        if (lowest.isEmpty() || target.isBlocker()) {
            return null;
        }
        return PendingChangeGroup.holdingOf(target.changes()).stream()
                .flatMap(group -> Stream.ofNullable(lowest.get(group)))
                .filter(other -> other.ring().compareTo(target.ring()) < 0)
                .max(Comparator.comparing(RolloutTarget::isAbsent))
                .orElse(null);
    }
}
