package io.revtree.internal.util.diff3;

import static io.revtree.internal.util.diff3.Version.NONE;

import io.revtree.internal.util.align.CommonSubsequence;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The pairs of elements that are the same one in a base and on a side, found in O(n log n) time. An element whose origin is
 * in doubt has no partner, and so counts as removed and inserted. That can cause a conflict, but never misplaces an edit.
 *
 * <ol>
 *   <li>Elements are paired by a merge key that neither list repeats, or else by a content that both have once.
 *   <li>The most pairs that keep their order <em>stay</em>; the other pairs have moved.
 *   <li>Between two that stay, an element is paired with its origin if neither has a rival anywhere in the list.
 *   <li>Runs that are left are paired by position if they are equally long and each element resembles its counterpart.
 *       Otherwise their equal ends are paired, as far as no equal element could take their place.
 * </ol>
 */
final class Alignment {

    final Version base;
    final Version side;

    /** The partner of each element of the base, or NONE. */
    final int[] toSide;

    /** The partner of each element of the side, or NONE. */
    final int[] toBase;

    /** For each element of the base, whether it has a partner that has not moved. */
    final boolean[] stays;

    private final Supplier<Resemblance> resemblance;

    /** The number of base elements that step 1 leaves open, by content. */
    private final Map<Integer, Integer> open = new HashMap<>();

    /** The contents of the base that each open element of the side may come from. */
    private final Map<Integer, Collection<Integer>> origins = new HashMap<>();

    /** The reverse of {@link #origins}, in ascending order. */
    private final Map<Integer, List<Integer>> heirs = new HashMap<>();

    Alignment(Version base, Version side, Supplier<Resemblance> resemblance) {
        this.base = base;
        this.side = side;
        this.resemblance = resemblance;
        toSide = new int[base.size()];
        toBase = new int[side.size()];
        stays = new boolean[base.size()];
        Arrays.fill(toSide, NONE);
        Arrays.fill(toBase, NONE);
        pairUnique();
        findStaying();
        findOrigins();
        if (!origins.isEmpty()) {
            pairBetweenStaying();
            findPossibleHeirs();
        }
    }

    /** Returns the positions of the elements without a partner that may be a base element without one, in ascending order. */
    List<Integer> possibleHeirs(int baseAt) {
        return toSide[baseAt] == NONE ? heirs.getOrDefault(base.contents[baseAt], List.of()) : List.of();
    }

    /** Returns whether an element of the base has a partner with another content. */
    boolean isEdited(int baseAt) {
        return toSide[baseAt] != NONE && side.contents[toSide[baseAt]] != base.contents[baseAt];
    }

    private void pairUnique() {
        for (int at = 0; at < base.size(); at++) {
            String key = base.keys[at];
            int partner = NONE;
            if (key != null && isKeyed(base, at)) {
                partner = side.onlyWithKey(key);
            } else if (base.onlyWithContent(base.contents[at]) == at) {
                partner = side.onlyWithContent(base.contents[at]);
            }
            if (partner >= 0) {
                toSide[at] = partner;
                toBase[partner] = at;
            }
        }
    }

    private boolean isKeyed(Version version, int at) {
        String key = version.keys[at];
        return key != null && !base.repeatsKey(key) && !side.repeatsKey(key);
    }

    private void findStaying() {
        int[] inBaseOrder =
                IntStream.range(0, base.size()).filter(at -> toSide[at] != NONE).toArray();
        int[] common = CommonSubsequence.of(
                inBaseOrder, Arrays.stream(toBase).filter(at -> at != NONE).toArray());
        for (int i = 0; i < common.length; i++) {
            stays[inBaseOrder[i]] = common[i] != CommonSubsequence.NONE;
        }
    }

    private void findOrigins() {
        open(base, toSide, 0, base.size()).forEach(at -> open.merge(base.contents[at], 1, Integer::sum));
        if (open.isEmpty()) {
            return;
        }
        for (int at : open(side, toBase, 0, side.size())) {
            addOrigins(at, resemblance.get().origins(side, at, open::containsKey));
        }
    }

    /** Relates the elements that are left without partners. Less resemblance suffices here, since it can only add a conflict. */
    private void findPossibleHeirs() {
        heirs.clear();
        for (int at : open(side, toBase, 0, side.size())) {
            addOrigins(at, originsOf(at).isEmpty() ? resemblance.get().doubtfulOrigins(side, at) : originsOf(at));
        }
    }

    private void addOrigins(int sideAt, Collection<Integer> contents) {
        origins.put(sideAt, contents);
        contents.forEach(content ->
                heirs.computeIfAbsent(content, absent -> new ArrayList<>()).add(sideAt));
    }

    /** Returns the positions in a range whose elements have no partner, and could still get one. */
    private List<Integer> open(Version version, int[] partners, int from, int to) {
        List<Integer> positions = new ArrayList<>(0);
        for (int at = from; at < to; at++) {
            if (partners[at] == NONE && !isKeyed(version, at)) {
                positions.add(at);
            }
        }
        return positions;
    }

    private void pairBetweenStaying() {
        forEachGap(this::pairWithSoleHeirs);
        forEachGap((before, after) -> {
            if (!pairByPosition(before, after)) {
                pairEqualEnds(before, after);
            }
        });
    }

    /** An action on the open elements between two neighbouring pairs that stay. */
    private interface GapAction {
        void run(List<Integer> inBase, List<Integer> onSide);
    }

    private void forEachGap(GapAction action) {
        int baseFrom = 0;
        int sideFrom = 0;
        for (int at = 0; at <= base.size(); at++) {
            if (at == base.size() || stays[at]) {
                int sideTo = at == base.size() ? side.size() : toSide[at];
                if (baseFrom < at && sideFrom < sideTo) {
                    action.run(open(base, toSide, baseFrom, at), open(side, toBase, sideFrom, sideTo));
                }
                baseFrom = at + 1;
                sideFrom = sideTo + 1;
            }
        }
    }

    private void pairWithSoleHeirs(List<Integer> before, List<Integer> after) {
        Set<Integer> here = new HashSet<>(after);
        List<int[]> pairs = new ArrayList<>();
        for (int at : before) {
            List<Integer> found = heirs.getOrDefault(base.contents[at], List.of());
            if (openCount(at) == 1
                    && found.size() == 1
                    && here.contains(found.get(0))
                    && originsOf(found.get(0)).size() == 1) {
                pairs.add(new int[] {at, found.get(0)});
            }
        }
        // A pair that crosses another one is a move with an edit, and stays in doubt.
        int[] leastBehind = new int[pairs.size() + 1];
        leastBehind[pairs.size()] = Integer.MAX_VALUE;
        for (int i = pairs.size() - 1; i >= 0; i--) {
            leastBehind[i] = Math.min(leastBehind[i + 1], pairs.get(i)[1]);
        }
        int greatest = NONE;
        for (int i = 0; i < pairs.size(); i++) {
            int heir = pairs.get(i)[1];
            if (greatest < heir && heir < leastBehind[i + 1]) {
                stay(pairs.get(i)[0], heir);
            }
            greatest = Math.max(greatest, heir);
        }
    }

    private boolean pairByPosition(List<Integer> before, List<Integer> after) {
        if (before.size() != after.size()
                || !IntStream.range(0, before.size()).allMatch(i -> mayPair(before.get(i), after.get(i)))) {
            return false;
        }
        for (int i = 0; i < before.size(); i++) {
            stay(before.get(i), after.get(i));
        }
        return true;
    }

    /** Returns whether two elements are equal, or resemble each other and have no better partners. */
    private boolean mayPair(int baseAt, int sideAt) {
        int content = base.contents[baseAt];
        if (content == side.contents[sideAt]) {
            return true;
        }
        Collection<Integer> found = originsOf(sideAt);
        int claims = heirs.getOrDefault(content, List.of()).size() + (found.isEmpty() ? 1 : 0);
        return found.stream().allMatch(origin -> origin == content)
                && claims <= openCount(baseAt)
                && resemblance.get().holds(baseAt, side, sideAt);
    }

    private void pairEqualEnds(List<Integer> before, List<Integer> after) {
        int[] left = before.stream().mapToInt(at -> base.contents[at]).toArray();
        int[] right = after.stream().mapToInt(at -> side.contents[at]).toArray();
        int shorter = Math.min(left.length, right.length);
        int equalFirst = 0;
        while (equalFirst < shorter && left[equalFirst] == right[equalFirst]) {
            equalFirst++;
        }
        int equalLast = 0;
        while (equalLast < shorter && left[left.length - 1 - equalLast] == right[right.length - 1 - equalLast]) {
            equalLast++;
        }
        // Where the two ends overlap, the change could be anywhere in the overlap.
        int first = Math.min(equalFirst, shorter - equalLast);
        int last = Math.min(equalLast, shorter - equalFirst);
        Set<Integer> changed = new HashSet<>();
        Arrays.stream(left, first, left.length - last).forEach(changed::add);
        Arrays.stream(right, first, right.length - last).forEach(changed::add);
        after.subList(first, right.length - last).forEach(at -> changed.addAll(originsOf(at)));
        while (first > 0 && changed.contains(left[first - 1])) {
            first--;
        }
        while (last > 0 && changed.contains(left[left.length - last])) {
            last--;
        }
        for (int i = 0; i < first; i++) {
            stay(before.get(i), after.get(i));
        }
        for (int i = 1; i <= last; i++) {
            stay(before.get(left.length - i), after.get(right.length - i));
        }
    }

    private int openCount(int baseAt) {
        return open.getOrDefault(base.contents[baseAt], 0);
    }

    private Collection<Integer> originsOf(int sideAt) {
        return origins.getOrDefault(sideAt, List.of());
    }

    private void stay(int baseAt, int sideAt) {
        toSide[baseAt] = sideAt;
        toBase[sideAt] = baseAt;
        stays[baseAt] = true;
    }
}
