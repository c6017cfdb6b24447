package io.revtree.internal.workflow.reconciler.plan;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The number of further targets that each {@link PendingChangeGroup} may have in the wave that is being chosen. A group has no limit if its
 * next wave is its last one. The limit of the {@link KindRoom} holds too. Not thread-safe.
 */
final class WaveRoom {

    private final Map<PendingChangeGroup, Long> passed;
    private final WaveSizes sizes;
    private final KindRoom kinds;

    /** The numbers of targets that have yet to pass, by group. */
    private final Map<PendingChangeGroup, Long> waiting = new HashMap<>();

    /** The room that is left, for the groups with a limit. */
    private final Map<PendingChangeGroup, Long> left = new HashMap<>();

    private final ChangesCache<List<PendingChangeGroup>> limitedGroups = new ChangesCache<>(changes ->
            PendingChangeGroup.allOf(changes).stream().filter(left::containsKey).toList());
    private final ChangesCache<UnaryOperator<PendingChangeGroup>> recoveryGroups =
            new ChangesCache<>(PendingChangeGroup::recoveryOf);

    /** @param passed the numbers of targets that have passed, by group */
    WaveRoom(List<RolloutTarget> targets, Map<PendingChangeGroup, Long> passed, WaveSizes sizes) {
        this.passed = passed;
        this.sizes = sizes;
        this.kinds = new KindRoom(targets, passed);
        ChangesCache.forEachRun(
                targets,
                target -> target.isHandledAs(Failure.Handling.ACCEPTED) ? target.untried() : target.changes(),
                (changes, count) ->
                        PendingChangeGroup.allOf(changes).forEach(group -> waiting.merge(group, count, Long::sum)));
        // A device has the changes of its running call, even if the tree has withdrawn them since.
        for (RolloutTarget target : targets) {
            if (!target.stage().sent().isEmpty()) {
                Set<PendingChangeGroup> withdrawn =
                        PendingChangeGroup.allOf(target.stage().sent());
                withdrawn.removeAll(PendingChangeGroup.allOf(target.changes()));
                withdrawn.forEach(group -> waiting.merge(group, 1L, Long::sum));
            }
        }
        waiting.forEach((group, count) -> {
            long room = count == 1 ? WaveSizes.UNLIMITED : sizes.room(passed.getOrDefault(group, 0L), count);
            if (room != WaveSizes.UNLIMITED) {
                left.put(group, room);
            }
        });
    }

    /** Returns whether there is room for one target, or for the targets of a move, with some of their changes. */
    boolean fits(List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        return left(targets, changes).orElse(1) > 0;
    }

    /** Returns the least room among the groups of these changes; nothing if none of them has a limit. */
    OptionalLong left(List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        List<PendingChangeGroup> groups = limitedGroups(targets, changes);
        OptionalLong inKinds = kinds.left(targets, changes);
        long least = inKinds.orElse(Long.MAX_VALUE);
        for (PendingChangeGroup group : groups) {
            least = Math.min(least, left(targets, group));
        }
        return groups.isEmpty() ? inKinds : OptionalLong.of(least);
    }

    /** A failed target has more room if more failed targets than healthy ones have passed; see {@link PendingChangeGroup#recoveryOf}. */
    private long left(List<RolloutTarget> targets, PendingChangeGroup group) {
        long room = left.getOrDefault(group, 0L);
        RolloutTarget target = targets.get(0);
        if (target.failure() == null || targets.size() > 1) {
            return room;
        }
        long proven = passed.getOrDefault(group, 0L);
        long recovered =
                passed.getOrDefault(recoveryGroups.apply(target.changes()).apply(group), 0L);
        long count = waiting.getOrDefault(group, 0L);
        return recovered > proven ? room + sizes.room(recovered, count) - sizes.room(proven, count) : room;
    }

    /** Takes the room for the pending changes of one target, or of the targets of a move. */
    void take(List<RolloutTarget> targets) {
        takeIn(limitedGroups(targets, RolloutTarget::changes));
        targets.forEach(target -> kinds.take(target.changes(), target.kinds()));
    }

    /** Takes the room for the changes that a target has been sent. */
    void takeForSent(RolloutTarget target) {
        takeIn(PendingChangeGroup.allOf(target.stage().sent()));
        kinds.take(target.stage().sent(), target.sentKinds());
    }

    private void takeIn(Collection<PendingChangeGroup> groups) {
        groups.forEach(group -> left.computeIfPresent(group, (same, room) -> room - 1));
    }

    private List<PendingChangeGroup> limitedGroups(
            List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        return limitedGroups.apply(
                targets.size() == 1
                        ? changes.apply(targets.get(0))
                        : targets.stream().map(changes).flatMap(List::stream).toList());
    }
}
