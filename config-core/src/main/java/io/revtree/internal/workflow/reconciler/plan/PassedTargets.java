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
 * The targets that have passed with the changes and groups that others still carry. Not thread-safe.
 *
 * @param cohorts by the sums of their keys. A target is in at most one
 */
public record PassedTargets(Map<Long, Cohort> cohorts) {

    /** The targets that have passed with the same keys. A fleet has few cohorts, so one absent carrier keeps little alive. */
    public record Cohort(Set<Long> keys, List<String> targets) {}

    /** The changes with which a target has passed, and the part of them that this proves for all targets. */
    record Pass(List<Change> sent, List<Change> proved) {}

    /** Returns the numbers of targets by key. */
    public Map<Long, Long> counts() {
        Map<Long, Long> counts = new HashMap<>();
        cohorts.values()
                .forEach(cohort ->
                        cohort.keys.forEach(key -> counts.merge(key, (long) cohort.targets.size(), Long::sum)));
        return counts;
    }

    Stream<String> targetsWith(Set<Long> keys) {
        return cohorts.values().stream()
                .filter(cohort -> cohort.keys.stream().anyMatch(keys::contains))
                .flatMap(cohort -> cohort.targets.stream());
    }

    /** Adds the changes with which targets have passed, and forgets the keys that nobody carries. */
    void update(Map<String, Pass> passed, Set<Long> carried) {
        Map<Set<Long>, List<String>> next = new HashMap<>();
        Map<String, Set<Long>> earlier = new HashMap<>();
        for (Cohort cohort : cohorts.values()) {
            Set<Long> keys = cohort.keys.stream().filter(carried::contains).collect(Collectors.toSet());
            List<String> same = next.computeIfAbsent(keys, first -> new ArrayList<>());
            for (String target : cohort.targets) {
                if (passed.containsKey(target)) {
                    earlier.put(target, keys);
                } else {
                    same.add(target);
                }
            }
        }
        var counted = new ChangesCache<>(changes -> {
            Set<Long> keys = Change.sizedKeys(changes);
            // Changes that are yet to come would inherit the proof of an unnumbered batch.
            for (Change change : changes) {
                keys.remove(change.inBatch(0).batchGroup());
                keys.remove(change.origin());
            }
            keys.retainAll(carried);
            return keys;
        });
        passed.forEach((target, pass) -> {
            Set<Long> keys = counted.apply(pass.proved);
            if (!pass.proved.equals(pass.sent)) {
                keys = new HashSet<>(keys);
                counted.apply(pass.sent).stream()
                        .mapToLong(key -> key)
                        .map(Change.recoveryKeys(pass.sent))
                        .filter(carried::contains)
                        .forEach(keys::add);
            }
            if (earlier.containsKey(target)) {
                keys = new HashSet<>(keys);
                keys.addAll(earlier.get(target));
            }
            next.computeIfAbsent(keys, first -> new ArrayList<>()).add(target);
        });
        Map<Long, Cohort> kept = new HashMap<>();
        next.forEach((keys, targets) -> {
            if (!keys.isEmpty() && !targets.isEmpty()) {
                kept.put(keys.stream().mapToLong(key -> key).sum(), new Cohort(keys, targets));
            }
        });
        List.copyOf(cohorts.keySet()).stream()
                .filter(sum -> !kept.containsKey(sum))
                .forEach(cohorts::remove);
        cohorts.putAll(kept);
    }

    void retract(Predicate<String> targets) {
        Map.copyOf(cohorts)
                .forEach((sum, cohort) -> cohorts.put(
                        sum,
                        new Cohort(
                                cohort.keys,
                                cohort.targets.stream().filter(targets.negate()).toList())));
    }
}
