package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The limit of {@code --canary-per} in the wave that is being chosen: each {@link PendingChangeGroup} has room for one target of each kind in
 * which it has not passed. Not thread-safe.
 *
 * <p>Suppose a change has passed on a host of the kind {@code web}. A host of the kinds {@code web} and {@code db} then takes the one place of
 * {@code db}, and the other hosts of {@code db} wait, whatever further kinds they have. Its pass counts for both kinds.
 */
final class KindRoom {

    private final Map<PendingChangeGroup, Long> passed;

    /** The numbers of targets that have yet to pass, by the part of a group in a kind. It has only the parts without a pass. */
    private final Map<PendingChangeGroup, Long> waiting = new HashMap<>();

    private final Set<PendingChangeGroup> taken = new HashSet<>();

    /** The parts with a limit, by changes and kind. A fleet with one change then costs one look-up for each kind of each target. */
    private final ChangesCache<Map<Long, List<PendingChangeGroup>>> limited =
            new ChangesCache<>(changes -> new HashMap<>());

    private final ChangesCache<Set<PendingChangeGroup>> groups = new ChangesCache<>(PendingChangeGroup::allOf);
    private final ChangesCache<UnaryOperator<PendingChangeGroup>> recoveryGroups =
            new ChangesCache<>(PendingChangeGroup::recoveryOf);

    /** @param passed the numbers of targets that have passed, by group */
    KindRoom(List<RolloutTarget> targets, Map<PendingChangeGroup, Long> passed) {
        this.passed = passed;
        PendingChangeGroup.forEachPart(targets, this::count);
        // A device has the changes of its running call in the kinds of that call, even if the tree has withdrawn them
        // since.
        for (RolloutTarget target : targets) {
            if (target.awaitsVerdict()) {
                Set<PendingChangeGroup> withdrawn =
                        new HashSet<>(parts(target.stage().sent(), target.sentKinds()));
                parts(target.changes(), target.kinds()).forEach(withdrawn::remove);
                withdrawn.forEach(part -> count(part, 1));
            }
        }
    }

    private void count(PendingChangeGroup part, long targets) {
        if (!passed.containsKey(part)) {
            waiting.merge(part, targets, Long::sum);
        }
    }

    /** Returns the room for some changes of one target, or of the targets of a move; nothing if their kinds set no limit. */
    OptionalLong left(List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        OptionalLong left = OptionalLong.empty();
        if (waiting.isEmpty()) {
            return left;
        }
        for (RolloutTarget target : targets) {
            for (PendingChangeGroup part : limitedParts(changes.apply(target), target.kinds())) {
                if (!isRecovered(part, target)) {
                    if (taken.contains(part)) {
                        return OptionalLong.of(0);
                    }
                    left = OptionalLong.of(1);
                }
            }
        }
        return left;
    }

    /** For a failed target, the pass of another failed one counts too; see {@link PendingChangeGroup#recoveryOf}. */
    private boolean isRecovered(PendingChangeGroup part, RolloutTarget target) {
        return target.failure() != null
                && passed.containsKey(recoveryGroups.apply(target.changes()).apply(part));
    }

    /** Takes the room for some changes of a target that has these kinds. */
    void take(List<Change> changes, List<Long> kinds) {
        taken.addAll(limitedParts(changes, kinds));
    }

    private List<PendingChangeGroup> limitedParts(List<Change> changes, List<Long> kinds) {
        List<PendingChangeGroup> all = new ArrayList<>();
        for (Long kind : kinds) {
            all.addAll(limited.apply(changes)
                    .computeIfAbsent(
                            kind,
                            first -> parts(changes, List.of(kind)).stream()
                                    .filter(part -> waiting.getOrDefault(part, 0L) > 1)
                                    .toList()));
        }
        return all;
    }

    private List<PendingChangeGroup> parts(List<Change> changes, List<Long> kinds) {
        return kinds.isEmpty() ? List.of() : PendingChangeGroup.inKinds(groups.apply(changes), kinds);
    }
}
