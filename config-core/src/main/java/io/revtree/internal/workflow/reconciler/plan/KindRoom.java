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
    private final ChangesCache<Set<PendingChangeGroup>> groups = new ChangesCache<>(PendingChangeGroup::allOf);

    /** @param passed the numbers of targets that have passed, by group */
    KindRoom(List<RolloutTarget> targets, Map<PendingChangeGroup, Long> passed) {
        this.passed = passed;
        for (RolloutTarget target : targets) {
            List<PendingChangeGroup> parts = parts(target.changes(), target.kinds());
            if (target.awaitsVerdict()) {
                Set<PendingChangeGroup> withSent = new HashSet<>(parts);
                withSent.addAll(parts(target.stage().sent(), target.sentKinds()));
                parts = List.copyOf(withSent);
            }
            for (PendingChangeGroup part : parts) {
                if (!passed.containsKey(part)) {
                    waiting.merge(part, 1L, Long::sum);
                }
            }
        }
    }

    /** Returns the room for some changes of one target, or of the targets of a move; nothing if their kinds set no limit. */
    OptionalLong left(List<RolloutTarget> targets, Function<RolloutTarget, List<Change>> changes) {
        OptionalLong left = OptionalLong.empty();
        if (waiting.isEmpty()) {
            return left;
        }
        for (RolloutTarget target : targets) {
            for (PendingChangeGroup part : limitedParts(target, changes.apply(target))) {
                if (taken.contains(part)) {
                    return OptionalLong.of(0);
                }
                left = OptionalLong.of(1);
            }
        }
        return left;
    }

    /** For a failed target, the pass of another failed one counts too; see {@link PendingChangeGroup#recoveryOf}. */
    private List<PendingChangeGroup> limitedParts(RolloutTarget target, List<Change> changes) {
        List<PendingChangeGroup> parts = new ArrayList<>(parts(changes, target.kinds()));
        parts.removeIf(part -> waiting.getOrDefault(part, 0L) <= 1);
        if (target.failure() != null) {
            UnaryOperator<PendingChangeGroup> recovery = PendingChangeGroup.recoveryOf(target.changes());
            parts.removeIf(part -> passed.containsKey(recovery.apply(part)));
        }
        return parts;
    }

    /** Takes the room for some changes of a target that has these kinds. */
    void take(List<Change> changes, List<Long> kinds) {
        parts(changes, kinds).stream().filter(waiting::containsKey).forEach(taken::add);
    }

    private List<PendingChangeGroup> parts(List<Change> changes, List<Long> kinds) {
        return kinds.isEmpty() ? List.of() : PendingChangeGroup.inKinds(groups.apply(changes), kinds);
    }
}
