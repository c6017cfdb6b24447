package io.revtree.internal.util.diff3;

import static io.revtree.internal.util.diff3.Version.NONE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The points of a base (see {@link Hunks}) at which the changes of two sides depend on each other. A run of such points has
 * whole hunks and both ends of each move, so either side's version of it fits into the merged list, with no element lost or
 * doubled.
 */
final class Overlaps {

    /** The points from the origin of a move to its destination, or the other way round. */
    private record Span(int first, int last) {
        static Span of(int one, int other) {
            return new Span(Math.min(one, other), Math.max(one, other));
        }
    }

    private final int pointCount;

    /** The first points of the hunks that both sides have. */
    private final BitSet agreed = new BitSet();

    /** The spans of the moves by each of their ends. */
    private final Map<Integer, List<Span>> moves = new HashMap<>();

    private final Deque<Span> pending = new ArrayDeque<>();

    /** For a point that overlaps, a later point with only such points in between; for others the point itself. */
    private final int[] skips;

    Overlaps(Hunks ours, Hunks theirs, boolean areScalars) {
        pointCount = ours.pointCount();
        skips = IntStream.rangeClosed(0, pointCount).toArray();
        IntStream.range(0, pointCount)
                .filter(point -> ours.agreesAt(point, theirs))
                .forEach(agreed::set);
        addCrossingMoves(reordered(ours), reordered(theirs));
        addEqualInsertions(ours, theirs);
        for (int point = 0; point < pointCount; point++) {
            addAt(point, ours, theirs, areScalars);
            addAt(point, theirs, ours, areScalars);
        }
        close(List.of(ours, theirs));
    }

    boolean has(int point) {
        return skips[point] != point;
    }

    /** Adds the overlap of one side's change at a point with a change of the other side. */
    private void addAt(int point, Hunks one, Hunks other, boolean areScalars) {
        boolean isElement = Hunks.isElement(point);
        boolean isRemoved = isElement && one.alignment.toSide[point / 2] == NONE;
        if ((one.has(point) && other.changes(point)) || (isRemoved && isEditedOrMoved(point / 2, other))) {
            pending.add(new Span(point, point));
        }
        for (int neighbour = point - 2; isRemoved && neighbour <= point + 2; neighbour += 4) {
            if (neighbour > 0 && mayHaveMovedInstead(point / 2, neighbour / 2, other)) {
                pending.add(Span.of(point, neighbour));
            }
        }
        if (one.inserts(point)) {
            // The new elements of a neighbouring hunk may have been inserted at this very gap.
            IntStream.of(point - 1, point + 1).filter(other::has).forEach(next -> pending.add(Span.of(point, next)));
            if (isBetweenSwapped(point / 2, other.alignment)) {
                pending.add(new Span(point - 1, point + 1));
            }
        }
        if (areScalars && one.changes(point)) {
            IntStream.rangeClosed(point, point + (isElement ? 2 : 1))
                    .filter(other::changes)
                    .forEach(next -> pending.add(new Span(point, next)));
        }
    }

    private boolean isEditedOrMoved(int baseAt, Hunks side) {
        return side.alignment.isEdited(baseAt) || !destinations(baseAt, side).isEmpty();
    }

    /** Returns whether a side has swapped an element with its neighbour, so that either one may be the one that moved. */
    private boolean mayHaveMovedInstead(int baseAt, int neighbour, Hunks side) {
        int[] toSide = side.alignment.toSide;
        return neighbour < toSide.length
                && toSide[baseAt] != NONE
                && toSide[neighbour] != NONE
                && toSide[neighbour] - toSide[baseAt] == baseAt - neighbour
                && !destinations(neighbour, side).isEmpty();
    }

    private static boolean isBetweenSwapped(int gap, Alignment side) {
        return gap > 0 && gap < side.base.size() && side.toSide[gap] != NONE && side.toSide[gap - 1] > side.toSide[gap];
    }

    /** Returns the points to which only this side has moved an element, or the outermost ones to which it may have. */
    private List<Integer> destinations(int baseAt, Hunks side) {
        Alignment alignment = side.alignment;
        if (alignment.stays[baseAt]) {
            return List.of();
        }
        int partner = alignment.toSide[baseAt];
        List<Integer> heirs = partner == NONE ? alignment.possibleHeirs(baseAt) : List.of(partner);
        return heirs.isEmpty()
                ? List.of()
                : IntStream.of(heirs.get(0), heirs.get(heirs.size() - 1))
                        .map(side::pointOf)
                        .filter(point -> !agreed.get(point))
                        .distinct()
                        .boxed()
                        .toList();
    }

    /** Records the moves of a side, and returns the points that they pass, up to the gaps around them. */
    private BitSet reordered(Hunks side) {
        int[] depthChanges = new int[pointCount + 1];
        for (int at = 0; at < side.alignment.base.size(); at++) {
            int origin = 2 * at + 1;
            for (int destination : destinations(at, side)) {
                if (destination != side.firstPoint(origin)) {
                    Span span = Span.of(origin, destination);
                    moves.computeIfAbsent(origin, absent -> new ArrayList<>()).add(span);
                    moves.computeIfAbsent(destination, absent -> new ArrayList<>())
                            .add(span);
                    depthChanges[span.first - span.first % 2]++;
                    depthChanges[span.last + span.last % 2 + 1]--;
                }
            }
        }
        BitSet passed = new BitSet();
        int depth = 0;
        for (int point = 0; point < pointCount; point++) {
            depth += depthChanges[point];
            passed.set(point, depth > 0);
        }
        return passed;
    }

    private void addCrossingMoves(BitSet ours, BitSet theirs) {
        BitSet either = (BitSet) ours.clone();
        either.or(theirs);
        for (int first = either.nextSetBit(0); first >= 0; ) {
            int end = either.nextClearBit(first);
            if (ours.get(first, end).intersects(theirs.get(first, end))) {
                pending.add(new Span(first, end - 1));
            }
            first = either.nextSetBit(end);
        }
    }

    /** Adds the span between the places at which the sides insert the same new element. */
    private void addEqualInsertions(Hunks ours, Hunks theirs) {
        Map<Object, Span> others = insertions(theirs);
        insertions(ours).forEach((identity, span) -> {
            Span other = others.get(identity);
            if (other != null) {
                pending.add(new Span(Math.min(span.first, other.first), Math.max(span.last, other.last)));
            }
        });
    }

    private Map<Object, Span> insertions(Hunks hunks) {
        Alignment alignment = hunks.alignment;
        Map<Object, Span> insertions = new HashMap<>();
        for (int at = 0; at < alignment.side.size(); at++) {
            int point = hunks.pointOf(at);
            if (alignment.toBase[at] == NONE
                    && !agreed.get(point)
                    && !alignment.base.has(alignment.side.identity(at))) {
                insertions.merge(
                        alignment.side.identity(at),
                        new Span(point, point),
                        (earlier, later) -> new Span(earlier.first, later.last));
            }
        }
        return insertions;
    }

    /** Marks the pending spans, with the hunks and moves that they touch. Each point is visited once. */
    private void close(List<Hunks> sides) {
        while (!pending.isEmpty()) {
            Span span = pending.remove();
            for (int point = nextFree(span.first); point <= span.last; point = nextFree(point)) {
                skips[point] = point + 1;
                pending.addAll(moves.getOrDefault(point, List.of()));
                for (Hunks side : sides) {
                    if (side.has(point)) {
                        pending.add(new Span(side.firstPoint(point), side.lastPoint(point)));
                    }
                }
            }
        }
    }

    private int nextFree(int from) {
        int point = from;
        while (skips[point] != point) {
            skips[point] = skips[skips[point]];
            point = skips[point];
        }
        return point;
    }
}
