package io.revtree.internal.workflow.reconciler.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The targets that have passed a wave, by the groups of the changes that they have passed. Their number decides the size of a group's next
 * wave. A group is forgotten when no target has a change of it pending. Only reads are thread-safe.
 */
public final class PassedTargets {

    /** The targets that have passed with the same groups, which share one row. A target is in at most one cohort. */
    public record Cohort(Set<PendingChangeGroup> groups, List<String> targets) {}

    /** The changes with which a target has passed, those of them that {@linkplain RolloutTarget#provenByPass count for all targets}, and its kinds. */
    record Pass(List<Change> sent, List<Change> proven, List<Long> kinds) {}

    /** The cohorts by the sums of the ids of their groups. */
    private final Map<Long, Cohort> cohorts;

    PassedTargets(Map<Long, Cohort> cohorts) {
        this.cohorts = cohorts;
    }

    boolean isEmpty() {
        return cohorts.isEmpty();
    }

    /** Returns the numbers of targets by group. A group without a pass has no entry, and a part in a kind counts only its first target. */
    public Map<PendingChangeGroup, Long> counts() {
        Map<PendingChangeGroup, Long> counts = new HashMap<>();
        cohorts.values().stream()
                .filter(cohort -> !cohort.targets.isEmpty())
                .forEach(cohort ->
                        cohort.groups.forEach(group -> counts.merge(group, (long) cohort.targets.size(), Long::sum)));
        return counts;
    }

    /** Returns the targets that have passed in any of some groups. */
    Stream<String> in(Set<PendingChangeGroup> groups) {
        return cohorts.values().stream()
                .filter(cohort -> cohort.groups.stream().anyMatch(groups::contains))
                .flatMap(cohort -> cohort.targets.stream());
    }

    /** Adds the passes of some targets, and forgets the groups that are no longer pending. */
    void update(Map<String, Pass> passes, Set<PendingChangeGroup> pending) {
        // 1. Shrink the cohorts to the pending groups, and take the targets out that pass again.
        Map<Set<PendingChangeGroup>, List<String>> next = new HashMap<>();
        Map<String, Set<PendingChangeGroup>> earlier = new HashMap<>();
        for (Cohort cohort : cohorts.values()) {
            Set<PendingChangeGroup> groups =
                    cohort.groups.stream().filter(pending::contains).collect(Collectors.toSet());
            List<String> same = next.computeIfAbsent(groups, first -> new ArrayList<>());
            for (String target : cohort.targets) {
                if (passes.containsKey(target)) {
                    earlier.put(target, groups);
                } else {
                    same.add(target);
                }
            }
        }

        // 2. Put each passing target into the cohort of its new and its earlier groups.
        var counted = new ChangesCache<>(changes -> countedGroups(changes, pending));
        Set<PendingChangeGroup> known = new HashSet<>(counts().keySet());
        passes.forEach((target, pass) -> {
            Set<PendingChangeGroup> groups = counted.apply(pass.proven);
            if (!pass.proven.equals(pass.sent)) {
                groups = new HashSet<>(groups);
                counted.apply(pass.sent).stream()
                        .map(PendingChangeGroup.recoveryOf(pass.sent))
                        .filter(pending::contains)
                        .forEach(groups::add);
            }
            if (!pass.kinds.isEmpty()) {
                // One pass proves a kind. Noting it only once keeps the other targets in common cohorts.
                groups = new HashSet<>(groups);
                partsInKinds(pass, counted)
                        .filter(pending::contains)
                        .filter(known::add)
                        .forEach(groups::add);
            }
            if (earlier.containsKey(target)) {
                groups = new HashSet<>(groups);
                groups.addAll(earlier.get(target));
            }
            next.computeIfAbsent(groups, first -> new ArrayList<>()).add(target);
        });

        // 3. Store the cohorts that are not empty.
        Map<Long, Cohort> kept = new HashMap<>();
        next.forEach((groups, targets) -> {
            if (!groups.isEmpty() && !targets.isEmpty()) {
                kept.put(groups.stream().mapToLong(PendingChangeGroup::id).sum(), new Cohort(groups, targets));
            }
        });
        List.copyOf(cohorts.keySet()).stream()
                .filter(sum -> !kept.containsKey(sum))
                .forEach(cohorts::remove);
        cohorts.putAll(kept);
    }

    private static Stream<PendingChangeGroup> partsInKinds(Pass pass, ChangesCache<Set<PendingChangeGroup>> counted) {
        Stream<PendingChangeGroup> proven = PendingChangeGroup.inKinds(counted.apply(pass.proven), pass.kinds).stream();
        return pass.proven.equals(pass.sent)
                ? proven
                : Stream.concat(
                        proven,
                        PendingChangeGroup.inKinds(counted.apply(pass.sent), pass.kinds).stream()
                                .map(PendingChangeGroup.recoveryOf(pass.sent)));
    }

    /** Each new change begins in the roll-out 0, so a pass there must not count: it would spare later changes their canary. */
    private static Set<PendingChangeGroup> countedGroups(List<Change> changes, Set<PendingChangeGroup> pending) {
        Set<PendingChangeGroup> groups = PendingChangeGroup.allOf(changes);
        for (Change change : changes) {
            groups.remove(PendingChangeGroup.ofRolloutInPlace(change.inRollout(0)));
            groups.remove(PendingChangeGroup.ofAuthorInPlace(change));
        }
        groups.retainAll(pending);
        return groups;
    }

    /** Forgets the passes of some targets. */
    void retract(Predicate<String> targets) {
        Map.copyOf(cohorts)
                .forEach((sum, cohort) -> cohorts.put(
                        sum,
                        new Cohort(
                                cohort.groups,
                                cohort.targets.stream().filter(targets.negate()).toList())));
    }
}
