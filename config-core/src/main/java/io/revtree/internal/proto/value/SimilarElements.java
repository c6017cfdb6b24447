package io.revtree.internal.proto.value;

import io.revtree.internal.util.align.CommonSubsequence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Finds the edited elements among those that a list has lost and gained, in time linear in their size. Only elements that share a leaf which
 * no other one has, such as a name, are compared. They are a pair if they share enough of their leaves.
 */
final class SimilarElements {

    /** The least share of equal leaves for two elements between the same unchanged neighbours. */
    private static final double IN_PLACE = 0.5;

    /** The least share for two elements at different places. Unrelated ones often have half of their values in common. */
    private static final double ELSEWHERE = 0.7;

    private static final int SEVERAL = -1;

    /** A leaf, by a hash of the names that lead to it. Positions are left out, since they shift. */
    record Leaf(int names, Object content) {}

    private record Pair(int old, int position, double share) {}

    private SimilarElements() {}

    /**
     * Passes each pair to an action, as its old and its new position.
     *
     * @param inOrder by old position, the new one of each equal element that kept its order
     */
    static void pair(
            List<NestedValue> lost, List<NestedValue> gained, int[] inOrder, BiConsumer<Integer, Integer> action) {
        if (lost.isEmpty() || gained.isEmpty()) {
            return;
        }
        int[] oldAnchors = IntStream.range(0, inOrder.length)
                .filter(old -> inOrder[old] != CommonSubsequence.NONE)
                .toArray();
        int[] newAnchors = Arrays.stream(oldAnchors).map(old -> inOrder[old]).toArray();
        if (lost.size() == 1 && gained.size() == 1 && isInPlace(lost.get(0), oldAnchors, gained.get(0), newAnchors)) {
            return; // their position pairs them, without a walk at each level of a deep change
        }
        List<Set<Leaf>> oldLeaves = lost.stream().map(SimilarElements::leaves).toList();
        List<Set<Leaf>> newLeaves = gained.stream().map(SimilarElements::leaves).toList();
        Map<Leaf, Integer> oldOwners = owners(oldLeaves);
        Map<Leaf, Integer> newOwners = owners(newLeaves);
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < lost.size(); i++) {
            int j = likeliest(oldLeaves.get(i), oldOwners, newOwners);
            double share = j == SEVERAL ? 0 : share(oldLeaves.get(i), newLeaves.get(j));
            if (share >= ELSEWHERE
                    || (share >= IN_PLACE && isInPlace(lost.get(i), oldAnchors, gained.get(j), newAnchors))) {
                pairs.add(new Pair(lost.get(i).position(), gained.get(j).position(), share));
            }
        }
        pairs.sort(Comparator.comparingDouble(Pair::share).reversed());
        Set<Integer> taken = new HashSet<>();
        for (Pair pair : pairs) {
            if (taken.add(pair.position)) {
                action.accept(pair.old, pair.position);
            }
        }
    }

    private static boolean isInPlace(NestedValue lost, int[] oldAnchors, NestedValue gained, int[] newAnchors) {
        return Arrays.binarySearch(oldAnchors, lost.position()) == Arrays.binarySearch(newAnchors, gained.position());
    }

    /** Returns the leaves by which elements are compared. */
    static Set<Leaf> leaves(NestedValue element) {
        Set<Leaf> leaves = new HashSet<>();
        addLeaves(element, 0, leaves);
        return leaves;
    }

    private static void addLeaves(NestedValue value, int names, Set<Leaf> leaves) {
        if (value.parts().isEmpty()) {
            leaves.add(new Leaf(names, value.content()));
        }
        for (NestedValue part : value.parts()) {
            addLeaves(part, part.position() < 0 ? 31 * names + part.key().hashCode() : names, leaves);
        }
    }

    /** Returns for each leaf the one element that has it, or {@link #SEVERAL}. */
    private static Map<Leaf, Integer> owners(List<Set<Leaf>> elements) {
        Map<Leaf, Integer> owners = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            for (Leaf leaf : elements.get(i)) {
                owners.merge(leaf, i, (one, other) -> SEVERAL);
            }
        }
        return owners;
    }

    /** Returns the new element with the most leaves that only it and this old one have; {@link #SEVERAL} if there is none. */
    private static int likeliest(Set<Leaf> leaves, Map<Leaf, Integer> oldOwners, Map<Leaf, Integer> newOwners) {
        Map<Integer, Integer> votes = new HashMap<>();
        for (Leaf leaf : leaves) {
            int owner = newOwners.getOrDefault(leaf, SEVERAL);
            if (owner != SEVERAL && oldOwners.getOrDefault(leaf, SEVERAL) != SEVERAL) {
                votes.merge(owner, 1, Integer::sum);
            }
        }
        return votes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(SEVERAL);
    }

    private static double share(Set<Leaf> old, Set<Leaf> now) {
        return 2.0 * old.stream().filter(now::contains).count() / (old.size() + now.size());
    }
}
