package io.revtree.internal.workflow.reconciler.plan;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The rule that a {@linkplain RolloutTarget#isNew new target} is no canary. First calls often fail for reasons of their own, so a new target
 * waits until a sound one has passed the values and the commits that they share. Not thread-safe.
 *
 * <p>A sound target counts only if it is present, and in no higher {@link Ring}, since it would wait for the new one there. With
 * {@code --canary-per}, the rule holds in each kind.
 */
final class SoundCanaries {

    /** The lowest ring with a sound, present target, for each group without a pass. */
    private final Map<PendingChangeGroup, Ring> lowest = new HashMap<>();

    private final ChangesCache<Set<PendingChangeGroup>> groups = new ChangesCache<>(changes -> {
        Set<PendingChangeGroup> shared = new HashSet<>();
        for (Change change : changes) {
            shared.add(PendingChangeGroup.ofValue(change));
            shared.add(PendingChangeGroup.ofCommitInPlace(change));
        }
        return shared;
    });

    /** @param passed the numbers of targets that have passed, by group */
    SoundCanaries(List<RolloutTarget> targets, Map<PendingChangeGroup, Long> passed) {
        if (targets.stream().noneMatch(RolloutTarget::isNew)) {
            return;
        }
        BinaryOperator<Ring> lower = BinaryOperator.minBy(Comparator.naturalOrder());
        for (RolloutTarget target : targets) {
            if (!target.isNew() && target.failure() == null && target.presence() == Presence.PRESENT) {
                groupsOf(target.changes(), target.kinds()).stream()
                        .filter(group -> !passed.containsKey(group))
                        .forEach(group -> lowest.merge(group, target.ring(), lower));
            }
        }
    }

    /** Returns whether a target waits for a sound canary. One that a move connects with others does not, since it enters a wave with them. */
    boolean holds(RolloutTarget target) {
        return !lowest.isEmpty()
                && target.isNew()
                && !target.pending().isPartOfMove()
                && groupsOf(target.untried(), target.kinds()).stream()
                        .map(lowest::get)
                        .anyMatch(ring -> ring != null && ring.compareTo(target.ring()) <= 0);
    }

    private List<PendingChangeGroup> groupsOf(List<Change> changes, List<Long> kinds) {
        Set<PendingChangeGroup> whole = groups.apply(changes);
        List<PendingChangeGroup> all = PendingChangeGroup.inKinds(whole, kinds);
        all.addAll(whole);
        return all;
    }
}
