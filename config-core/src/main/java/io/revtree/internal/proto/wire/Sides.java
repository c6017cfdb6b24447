package io.revtree.internal.proto.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One value in all bases of a merge and on both sides. */
record Sides(List<Slice> bases, Slice ours, Slice theirs) {

    /** Returns the value that wins if not both sides changed its bytes differently; otherwise null. */
    @Nullable
    Slice winner() {
        if (ours.holdsSame(theirs) || isUnchanged(theirs)) {
            return ours;
        }
        return isUnchanged(ours) ? theirs : null;
    }

    /**
     * Returns the value that wins if not both sides changed its content differently; otherwise null.
     *
     * @param normal returns the form that all encodings of a value share
     */
    @Nullable
    Slice winner(UnaryOperator<Slice> normal) {
        Slice winner = winner();
        if (winner != null) {
            return winner;
        }
        Sides contents = each(normal);
        if (contents.ours.holdsSame(contents.theirs)) {
            return either(ours, theirs);
        }
        if (contents.isUnchanged(contents.theirs)) {
            return ours;
        }
        return contents.isUnchanged(contents.ours) ? theirs : null;
    }

    /** Returns one of two encodings of a value, the same one if they are swapped. */
    static Slice either(Slice one, Slice other) {
        return one.asKey().compareTo(other.asKey()) <= 0 ? one : other;
    }

    /** Returns whether this side has not changed the value: all bases have the same. */
    boolean isUnchanged(Slice side) {
        for (Slice base : bases) {
            if (!base.holdsSame(side)) {
                return false;
            }
        }
        return true;
    }

    boolean anyIsEmpty() {
        return ours.isEmpty() || theirs.isEmpty() || bases.stream().anyMatch(Slice::isEmpty);
    }

    Sides each(UnaryOperator<Slice> part) {
        return new Sides(bases.stream().map(part).toList(), part.apply(ours), part.apply(theirs));
    }

    /** Returns a part of each value; null if a base or a side does not have it. */
    @Nullable
    Sides all(Function<Slice, @Nullable Slice> part) {
        List<Slice> baseParts = new ArrayList<>(bases.size());
        for (Slice base : bases) {
            Slice found = part.apply(base);
            if (found == null) {
                return null;
            }
            baseParts.add(found);
        }
        Slice mine = part.apply(ours);
        Slice other = part.apply(theirs);
        return mine == null || other == null ? null : new Sides(baseParts, mine, other);
    }
}
