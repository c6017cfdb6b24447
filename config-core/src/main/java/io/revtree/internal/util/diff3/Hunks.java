package io.revtree.internal.util.diff3;

import static io.revtree.internal.util.diff3.Version.NONE;

import java.util.Arrays;

/**
 * The places where a side has put elements that the base does not have there. Places are <em>points</em> of the base:
 * 2i is the gap before element i, and 2i + 1 the element. A hunk is an insertion at one gap, or the replacement of a run of
 * elements with the gaps between them. Removals alone are not hunks, since each of them merges separately.
 */
final class Hunks {

    final Alignment alignment;

    /** The side's position at each point. The elements of a hunk stand at its first point. */
    private final int[] positions;

    private final int[] firstPoints;
    private final int[] lastPoints;

    /** The point of each element of the side that is in a hunk. */
    private final int[] points;

    Hunks(Alignment alignment) {
        this.alignment = alignment;
        int size = alignment.base.size();
        positions = new int[2 * size + 2];
        firstPoints = new int[2 * size + 1];
        lastPoints = new int[2 * size + 1];
        points = new int[alignment.side.size()];
        Arrays.fill(firstPoints, NONE);
        int baseFrom = 0;
        int sideFrom = 0;
        for (int at = 0; at <= size; at++) {
            if (at == size || alignment.stays[at]) {
                int sideTo = at == size ? alignment.side.size() : alignment.toSide[at];
                add(baseFrom, at, sideFrom, sideTo);
                baseFrom = at + 1;
                sideFrom = sideTo + 1;
            }
        }
    }

    private void add(int baseFrom, int baseTo, int sideFrom, int sideTo) {
        int inset = baseFrom == baseTo ? 0 : 1;
        int first = 2 * baseFrom + inset;
        int last = 2 * baseTo - inset;
        Arrays.fill(positions, 2 * baseFrom, first + 1, sideFrom);
        Arrays.fill(positions, first + 1, 2 * baseTo + 2, sideTo);
        if (sideFrom < sideTo) {
            Arrays.fill(firstPoints, first, last + 1, first);
            Arrays.fill(lastPoints, first, last + 1, last);
            Arrays.fill(points, sideFrom, sideTo, first);
        }
    }

    static boolean isElement(int point) {
        return point % 2 == 1;
    }

    int pointCount() {
        return firstPoints.length;
    }

    /** Returns whether a point is in a hunk; false beyond the ends. */
    boolean has(int point) {
        return point >= 0 && point < firstPoints.length && firstPoints[point] != NONE;
    }

    /** Returns whether a point is in a hunk, or its element is removed or moved away. */
    boolean changes(int point) {
        return has(point) || (point >= 0 && point < pointCount() && isElement(point) && !alignment.stays[point / 2]);
    }

    /** Returns whether a hunk at a point replaces nothing. */
    boolean inserts(int point) {
        return has(point) && !isElement(firstPoints[point]);
    }

    int firstPoint(int point) {
        return firstPoints[point];
    }

    int lastPoint(int point) {
        return lastPoints[point];
    }

    /** Returns the side's position at a point, or its size behind the last point. */
    int position(int point) {
        return positions[point];
    }

    /** Returns the first point of the hunk that has an element of the side. */
    int pointOf(int sideAt) {
        return points[sideAt];
    }

    /** Returns whether the other side has the same hunk as the one that begins at a point. */
    boolean agreesAt(int point, Hunks other) {
        int count = position(point + 1) - position(point);
        if (firstPoints[point] != point
                || other.firstPoints[point] != point
                || lastPoints[point] != other.lastPoints[point]
                || other.position(point + 1) - other.position(point) != count) {
            return false;
        }
        for (int i = 0; i < count; i++) {
            int at = position(point) + i;
            int otherAt = other.position(point) + i;
            int origin = alignment.toBase[at];
            if (origin != other.alignment.toBase[otherAt]
                    || (origin == NONE && alignment.side.contents[at] != other.alignment.side.contents[otherAt])) {
                return false;
            }
        }
        return true;
    }
}
