package io.revtree.internal.util.diff3;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The test whether an element is an edit of one in the base, rather than another element. It rests on <em>marks</em>: the
 * leaves of a base element that no different base element has. Leaves that many elements share say little about identity.
 */
final class Resemblance {

    private static final int SHARED = -1;

    /** An element with the marks of more base elements is not compared with each: its origin is in doubt anyway. */
    private static final int COMPARED_MAX = 16;

    private final Version base;

    /** The first position of each content in the base. */
    private final Map<Integer, Integer> positions = new HashMap<>();

    /** The content that each leaf marks. */
    private final Map<Long, Integer> marks = new HashMap<>();

    /** The weight of all marks of each content. */
    private final Map<Integer, Double> markWeights = new HashMap<>();

    Resemblance(Version base) {
        this.base = base;
        for (int at = 0; at < base.size(); at++) {
            int content = base.contents[at];
            if (positions.putIfAbsent(content, at) == null) {
                base.leaves(at).weights.keySet().forEach(leaf -> marks.merge(leaf, content, (one, other) -> SHARED));
            }
        }
        positions.forEach((content, at) -> base.leaves(at).weights.forEach((leaf, weight) -> {
            if (isMark(leaf)) {
                markWeights.merge(content, weight, Double::sum);
            }
        }));
    }

    private boolean isMark(long leaf) {
        return marks.getOrDefault(leaf, SHARED) != SHARED;
    }

    /** Returns those wanted contents of the base that an element equals, or resembles and has a mark of. */
    @SuppressWarnings(
            "MixedMutabilityReturnType") // the caller only reads it; a wrapper would cost an allocation per element
    Collection<Integer> origins(Version side, int at, IntPredicate isWanted) {
        if (isWanted.test(side.contents[at])) {
            return List.of(side.contents[at]);
        }
        Set<Integer> marked = new TreeSet<>();
        for (long leaf : side.leaves(at).weights.keySet()) {
            int content = marks.getOrDefault(leaf, SHARED);
            if (content != SHARED && isWanted.test(content)) {
                marked.add(content);
            }
        }
        List<Integer> origins = new ArrayList<>(marked);
        if (origins.size() <= COMPARED_MAX) {
            origins.removeIf(content -> !holds(Objects.requireNonNull(positions.get(content)), side, at));
        }
        return origins;
    }

    /** Returns the contents of the base of whose marks an element has at least half. That is too little to pair the two. */
    List<Integer> doubtfulOrigins(Version side, int at) {
        Map<Integer, Double> keptWeights = new HashMap<>();
        for (long leaf : side.leaves(at).weights.keySet()) {
            Integer baseAt = positions.get(marks.getOrDefault(leaf, SHARED));
            if (baseAt != null && Objects.equals(base.keys[baseAt], side.keys[at])) {
                keptWeights.merge(
                        base.contents[baseAt], base.leaves(baseAt).weights.getOrDefault(leaf, 0.0), Double::sum);
            }
        }
        return keptWeights.entrySet().stream()
                .filter(kept -> 2 * kept.getValue() >= markWeights.getOrDefault(kept.getKey(), 0.0))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether an element of a side resembles one of the base. */
    boolean holds(int baseAt, Version side, int sideAt) {
        if (!Objects.equals(base.keys[baseAt], side.keys[sideAt])) {
            return false;
        }
        Leaves before = base.leaves(baseAt);
        Leaves after = side.leaves(sideAt);
        int kept = 0;
        double keptWeight = 0;
        double keptMarkWeight = 0;
        double gainedWeight = 0;
        for (Map.Entry<Long, Double> leaf : after.weights.entrySet()) {
            Double weight = before.weights.get(leaf.getKey());
            if (weight == null) {
                gainedWeight += leaf.getValue();
            } else {
                kept++;
                keptWeight += weight;
                keptMarkWeight += isMark(leaf.getKey()) ? weight : 0;
            }
        }
        int lost = before.size() - kept;
        if (kept > 0 && lost <= 1 && after.size() - kept <= 1) {
            return true; // one leaf was set, changed or cleared
        }
        if (keptMarkWeight == 0) {
            return false;
        }
        // Leaves that went count only as far as others came instead, since removals alone make no other element.
        double replacedMax = 2 * gainedWeight;
        double lostMarkWeight = markWeights.getOrDefault(base.contents[baseAt], 0.0) - keptMarkWeight;
        return lost <= 1
                || (keptWeight > Math.min(before.totalWeight - keptWeight, replacedMax)
                        && keptMarkWeight >= Math.min(lostMarkWeight, replacedMax));
    }
}
