package io.revtree;

import com.google.protobuf.Message;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Two changes of the same place that cannot both be kept. Conflicts are equal if their places, nodes and reverted commits are.
 *
 * @param path the absolute path of the node; in a container without keys, with its position on our side
 * @param field the field by proto name, with dots for plain sub-messages; empty if the whole node conflicts. A oneof is
 *     one conflict, with the name of the first member that differs. With deep merges it is a {@link FieldPath} that names a
 *     leaf or the start of a run of elements, by merge keys or else by the positions in the base
 * @param base the node in the common ancestor, or null if it did not exist; with several best common ancestors, in the
 *     newest of them
 * @param ours the node on the branch that is merged into, which for a transaction is what others committed; or null if
 *     it does not exist there
 * @param theirs the node on the side that is merged, which for a transaction is its own edit; or null if it does not
 *     exist there
 * @param values the value of the field on each side; none if the whole node conflicts
 * @param reverted in a revert of several commits, the commit whose revert conflicts; {@code ours} then has the newer ones reverted.
 *     Null in all other conflicts
 */
public record Conflict(
        String path,
        String field,
        @Nullable Message base,
        @Nullable Message ours,
        @Nullable Message theirs,
        Values values,
        @Nullable CommitId reverted) {

    /**
     * Creates a conflict without values.
     *
     * @param path the absolute path of the node
     * @param field the field; empty if the whole node conflicts
     * @param base the node in the common ancestor, or null
     * @param ours the node on the branch that is merged into, or null
     * @param theirs the node on the side that is merged, or null
     */
    public Conflict(
            String path, String field, @Nullable Message base, @Nullable Message ours, @Nullable Message theirs) {
        this(path, field, base, ours, theirs, Values.NONE, null);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Conflict other
                && path.equals(other.path)
                && field.equals(other.field)
                && Objects.equals(base, other.base)
                && Objects.equals(ours, other.ours)
                && Objects.equals(theirs, other.theirs)
                && Objects.equals(reverted, other.reverted);
    }

    @Override
    public int hashCode() {
        return Objects.hash(path, field, base, ours, theirs, reverted);
    }

    @Override
    public String toString() {
        return "Conflict[path=%s, field=%s, base=%s, ours=%s, theirs=%s]".formatted(path, field, base, ours, theirs);
    }

    /**
     * The value that one side of a {@link Conflict} has at its place.
     *
     * @param field the {@link FieldPath} of the value on this side, whose positions can differ from those of the other sides;
     *     for a run of elements, that of the first one. In a oneof it names the member that this side has
     * @param pointer the same place as a JSON Pointer (RFC 6901) into the JSON of this side's node
     * @param count the number of elements in a run; 0 for any other value
     * @param json the value in protobuf's JSON mapping, on one line; an array for a run. A run of children has the own fields of
     *     the first 100
     */
    public record Value(String field, String pointer, int count, String json) {}

    /** The values that a {@link Conflict} in a field is about. They are found when they are asked for. Thread-safe. */
    public interface Values {

        /** No values, as in a conflict of a whole node. */
        Values NONE = of(null, null, null);

        /**
         * Returns the value in the common ancestor.
         *
         * @return the value; null if it is unset, or a run has no elements there
         */
        @Nullable
        Value base();

        /**
         * Returns the value on the branch that is merged into.
         *
         * @return the value; null if it is unset, or a run has no elements there
         */
        @Nullable
        Value ours();

        /**
         * Returns the value on the side that is merged.
         *
         * @return the value; null if it is unset, or a run has no elements there
         */
        @Nullable
        Value theirs();

        /**
         * Returns values that are known already.
         *
         * @param base the value in the common ancestor, or null
         * @param ours the value on the branch, or null
         * @param theirs the value on the side that is merged, or null
         * @return the values
         */
        static Values of(@Nullable Value base, @Nullable Value ours, @Nullable Value theirs) {
            record Known(
                    @Nullable Value base,
                    @Nullable Value ours,
                    @Nullable Value theirs) implements Values {}
            return new Known(base, ours, theirs);
        }
    }
}
