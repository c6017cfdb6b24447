package io.revtree.internal.proto.value;

import static io.revtree.internal.util.align.CommonSubsequence.NONE;

import io.revtree.internal.util.align.CommonSubsequence;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The pairs of elements in two versions of a list that a reader takes for the same element, found in O(n log n) time. This is a guess that
 * serves differences and blame; a merge cannot guess, and has an alignment of its own.
 *
 * <p>With keys, elements of equal keys are paired, and no others. Without keys, the pairs are:
 *
 * <ol>
 *   <li>equal elements, first those that kept their order;
 *   <li>elements that share most of their leaves;
 *   <li>elements at equal positions of two runs that have one length and lie between the same pairs.
 * </ol>
 *
 * The fewest pairs that explain the new order count as moved.
 */
final class ElementAlignment {

    private final int[] newPositions;
    private final int[] oldPositions;

    /** By old position, the new one of each pair that has not moved. */
    private final int[] staying;

    private final List<?> oldIdentities;
    private final List<?> newIdentities;
    private final boolean hasKeys;

    private ElementAlignment(
            List<NestedValue> before,
            List<NestedValue> after,
            List<?> oldIdentities,
            List<?> newIdentities,
            boolean hasKeys) {
        this.oldIdentities = oldIdentities;
        this.newIdentities = newIdentities;
        this.hasKeys = hasKeys;
        newPositions = unpaired(before.size());
        oldPositions = unpaired(after.size());
        int[] inOrder = CommonSubsequence.of(oldIdentities, newIdentities);
        for (int old = 0; old < inOrder.length; old++) {
            if (inOrder[old] != NONE) {
                pair(old, inOrder[old]);
            }
        }
        pairEqual();
        if (!hasKeys) {
            SimilarElements.pair(
                    unpairedOf(before, newPositions), unpairedOf(after, oldPositions), inOrder, this::pair);
        }
        // A new element is named by the old position of its partner, so a common subsequence has the pairs that are in
        // order.
        staying = CommonSubsequence.of(IntStream.range(0, before.size()).toArray(), oldPositions);
        if (!hasKeys) {
            pairByPosition();
        }
    }

    /** Aligns two lists by their merge keys if both have them, and otherwise by content. */
    static ElementAlignment of(ListElements before, ListElements after) {
        List<String> oldKeys = before.keys();
        List<String> newKeys = after.keys();
        return oldKeys != null && newKeys != null
                ? byKeys(before.all(), after.all(), oldKeys, newKeys)
                : new ElementAlignment(before.all(), after.all(), contents(before), contents(after), false);
    }

    /** Aligns two lists by keys, each of which stands once in its list. */
    static ElementAlignment byKeys(
            List<NestedValue> before, List<NestedValue> after, List<?> oldKeys, List<?> newKeys) {
        return new ElementAlignment(before, after, oldKeys, newKeys, true);
    }

    private static List<Object> contents(ListElements list) {
        return list.all().stream().map(NestedValue::content).toList();
    }

    /** Returns the old position of a new element; {@code NONE} if it was inserted. */
    int oldPosition(int position) {
        return oldPositions[position];
    }

    /** Returns whether an old element has no partner. */
    boolean isRemoved(int old) {
        return newPositions[old] == NONE;
    }

    /** Returns whether an old element with a partner has another place in the order. */
    boolean isMoved(int old) {
        return staying[old] == NONE;
    }

    /** Returns whether an old element is known to equal its partner, so that a comparison can be saved. */
    boolean isKnownEqual(int old) {
        return !hasKeys && oldIdentities.get(old).equals(newIdentities.get(newPositions[old]));
    }

    private static int[] unpaired(int size) {
        int[] positions = new int[size];
        Arrays.fill(positions, NONE);
        return positions;
    }

    private static List<NestedValue> unpairedOf(List<NestedValue> elements, int[] partners) {
        return elements.stream()
                .filter(element -> partners[element.position()] == NONE)
                .toList();
    }

    private void pair(int old, int position) {
        newPositions[old] = position;
        oldPositions[position] = old;
    }

    private void pairEqual() {
        Map<Object, Deque<Integer>> free = new HashMap<>();
        for (int old = 0; old < newPositions.length; old++) {
            if (newPositions[old] == NONE) {
                free.computeIfAbsent(oldIdentities.get(old), identity -> new ArrayDeque<>(1))
                        .add(old);
            }
        }
        for (int position = 0; position < oldPositions.length; position++) {
            Deque<Integer> equal = oldPositions[position] == NONE ? free.get(newIdentities.get(position)) : null;
            if (equal != null && !equal.isEmpty()) {
                pair(equal.remove(), position);
            }
        }
    }

    private void pairByPosition() {
        int oldFrom = 0;
        int newFrom = 0;
        for (int old = 0; old <= staying.length; old++) {
            int position = old == staying.length ? oldPositions.length : staying[old];
            if (position == NONE) {
                continue;
            }
            if (old > oldFrom && position > newFrom) {
                int[] removed =
                        IntStream.range(oldFrom, old).filter(this::isRemoved).toArray();
                int[] inserted = IntStream.range(newFrom, position)
                        .filter(each -> oldPositions[each] == NONE)
                        .toArray();
                for (int i = 0; i < removed.length && removed.length == inserted.length; i++) {
                    pair(removed[i], inserted[i]);
                    staying[removed[i]] = inserted[i];
                }
            }
            oldFrom = old + 1;
            newFrom = position + 1;
        }
    }
}
