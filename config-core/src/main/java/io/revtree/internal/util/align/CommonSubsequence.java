package io.revtree.internal.util.align;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A common subsequence of two sequences, found in O(n log n) time. It is a longest one if the sequences are at most
 * {@value #EDITS_MAX} insertions and removals apart (Myers' algorithm), or if no item stands twice in a sequence.
 *
 * <p>Sequences that are further apart are first cut at the items that both have once, as patience diff does. Parts that are still too far
 * apart are cut again, by pairing equal items in the order of their occurrence.
 */
public final class CommonSubsequence {

    /** The position of an item that the other sequence does not share. */
    public static final int NONE = -1;

    private static final int EDITS_MAX = 256;

    /** The ways to cut a part, in the order in which they are tried. */
    private enum Anchors {
        UNIQUE,
        REPEATED,
        EXHAUSTED
    }

    private record Part(int leftFrom, int leftTo, int rightFrom, int rightTo) {}

    private final int[] left;
    private final int[] right;
    private final int[] partners;

    private CommonSubsequence(int[] left, int[] right) {
        this.left = left;
        this.right = right;
        this.partners = new int[left.length];
        Arrays.fill(partners, NONE);
    }

    /** Returns for each item on the left the position of its partner on the right, or {@link #NONE}. The positions ascend. */
    public static int[] of(int[] left, int[] right) {
        CommonSubsequence common = new CommonSubsequence(left, right);
        common.align(new Part(0, left.length, 0, right.length), Anchors.UNIQUE);
        return common.partners;
    }

    /** Returns the same as {@link #of(int[], int[])} for items that are compared by {@code equals}. */
    public static int[] of(List<?> left, List<?> right) {
        Map<Object, Integer> numbers = new HashMap<>();
        return of(numbered(left, numbers), numbered(right, numbers));
    }

    private static int[] numbered(List<?> items, Map<Object, Integer> numbers) {
        return items.stream()
                .mapToInt(item -> numbers.computeIfAbsent(item, unseen -> numbers.size()))
                .toArray();
    }

    private void align(Part whole, Anchors anchors) {
        Part part = withoutEqualEnds(whole);
        if (part.leftFrom == part.leftTo
                || part.rightFrom == part.rightTo
                || alignsExactly(part)
                || anchors == Anchors.EXHAUSTED) {
            return;
        }
        Anchors next = anchors == Anchors.UNIQUE ? Anchors.REPEATED : Anchors.EXHAUSTED;
        int leftFrom = part.leftFrom;
        int rightFrom = part.rightFrom;
        for (int[] anchor : longestAscending(pairs(part, anchors))) {
            partners[anchor[0]] = anchor[1];
            align(new Part(leftFrom, anchor[0], rightFrom, anchor[1]), next);
            leftFrom = anchor[0] + 1;
            rightFrom = anchor[1] + 1;
        }
        align(new Part(leftFrom, part.leftTo, rightFrom, part.rightTo), next);
    }

    private Part withoutEqualEnds(Part part) {
        int leftFrom = part.leftFrom;
        int rightFrom = part.rightFrom;
        int leftTo = part.leftTo;
        int rightTo = part.rightTo;
        while (leftFrom < leftTo && rightFrom < rightTo && left[leftFrom] == right[rightFrom]) {
            partners[leftFrom++] = rightFrom++;
        }
        while (leftFrom < leftTo && rightFrom < rightTo && left[leftTo - 1] == right[rightTo - 1]) {
            partners[--leftTo] = --rightTo;
        }
        return new Part(leftFrom, leftTo, rightFrom, rightTo);
    }

    /** Aligns a part by Myers' algorithm. Returns false, with nothing aligned, if that takes too many edits. */
    private boolean alignsExactly(Part part) {
        int width = part.leftTo - part.leftFrom;
        int height = part.rightTo - part.rightFrom;
        // Row d has the furthest x that d edits reach on each diagonal x - y = 2i - d.
        List<int[]> rows = new ArrayList<>();
        for (int edits = 0; edits <= EDITS_MAX; edits++) {
            int[] row = new int[edits + 1];
            rows.add(row);
            for (int i = 0; i <= edits; i++) {
                int x = startOfRun(rows, edits, i);
                int y = x - (2 * i - edits);
                while (x < width && y < height && left[part.leftFrom + x] == right[part.rightFrom + y]) {
                    x++;
                    y++;
                }
                row[i] = x;
                if (x >= width && y >= height) {
                    traceBack(part, rows, i);
                    return true;
                }
            }
        }
        return false;
    }

    private static int startOfRun(List<int[]> rows, int edits, int i) {
        if (edits == 0) {
            return 0;
        }
        int[] previous = rows.get(edits - 1);
        return isInsertion(previous, i) ? previous[i] : previous[i - 1] + 1;
    }

    private static boolean isInsertion(int[] previous, int i) {
        return i == 0 || (i < previous.length && previous[i - 1] < previous[i]);
    }

    private void traceBack(Part part, List<int[]> rows, int last) {
        int i = last;
        for (int edits = rows.size() - 1; edits >= 0; edits--) {
            for (int x = startOfRun(rows, edits, i); x < rows.get(edits)[i]; x++) {
                partners[part.leftFrom + x] = part.rightFrom + x - (2 * i - edits);
            }
            if (edits > 0 && !isInsertion(rows.get(edits - 1), i)) {
                i--;
            }
        }
    }

    /** Returns the positions of equal items, in the order of the left side. */
    private List<int[]> pairs(Part part, Anchors anchors) {
        Map<Integer, Deque<Integer>> positions = new HashMap<>();
        for (int y = part.rightFrom; y < part.rightTo; y++) {
            positions.computeIfAbsent(right[y], item -> new ArrayDeque<>(1)).add(y);
        }
        Map<Integer, Integer> counts = new HashMap<>();
        for (int x = part.leftFrom; x < part.leftTo; x++) {
            counts.merge(left[x], 1, Integer::sum);
        }
        if (anchors == Anchors.UNIQUE) {
            positions
                    .entrySet()
                    .removeIf(item -> item.getValue().size() > 1 || counts.getOrDefault(item.getKey(), 0) > 1);
        }
        List<int[]> pairs = new ArrayList<>();
        for (int x = part.leftFrom; x < part.leftTo; x++) {
            Deque<Integer> free = positions.get(left[x]);
            if (free != null && !free.isEmpty()) {
                pairs.add(new int[] {x, free.remove()});
            }
        }
        return pairs;
    }

    /** Returns a longest subsequence of pairs that ascends on the right side too, by patience sorting. */
    private static List<int[]> longestAscending(List<int[]> pairs) {
        int[] tops = new int[pairs.size()];
        int[] topPairs = new int[pairs.size()];
        int[] previous = new int[pairs.size()];
        int piles = 0;
        for (int i = 0; i < pairs.size(); i++) {
            int pile = -Arrays.binarySearch(tops, 0, piles, pairs.get(i)[1]) - 1;
            tops[pile] = pairs.get(i)[1];
            topPairs[pile] = i;
            previous[i] = pile == 0 ? NONE : topPairs[pile - 1];
            piles = Math.max(piles, pile + 1);
        }
        int[][] ascending = new int[piles][];
        for (int i = piles == 0 ? NONE : topPairs[piles - 1]; i != NONE; i = previous[i]) {
            ascending[--piles] = pairs.get(i);
        }
        return Arrays.asList(ascending);
    }
}
