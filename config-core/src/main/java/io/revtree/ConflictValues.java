package io.revtree;

import org.jspecify.annotations.Nullable;

/** The values that a {@link Conflict} in a field is about. They are found when they are asked for. Thread-safe. */
public interface ConflictValues {

    /** No values, as in a conflict of a whole node. */
    ConflictValues NONE = of(null, null, null);

    /**
     * Returns the value in the common ancestor.
     *
     * @return the value; null if it is unset, or a run has no elements there
     */
    @Nullable
    ConflictValue base();

    /**
     * Returns the value on the branch that is merged into.
     *
     * @return the value; null if it is unset, or a run has no elements there
     */
    @Nullable
    ConflictValue ours();

    /**
     * Returns the value on the side that is merged.
     *
     * @return the value; null if it is unset, or a run has no elements there
     */
    @Nullable
    ConflictValue theirs();

    /**
     * Returns values that are known already.
     *
     * @param base the value in the common ancestor, or null
     * @param ours the value on the branch, or null
     * @param theirs the value on the side that is merged, or null
     * @return the values
     */
    static ConflictValues of(
            @Nullable ConflictValue base, @Nullable ConflictValue ours, @Nullable ConflictValue theirs) {
        record Known(
                @Nullable ConflictValue base,
                @Nullable ConflictValue ours,
                @Nullable ConflictValue theirs) implements ConflictValues {}
        return new Known(base, ours, theirs);
    }
}
