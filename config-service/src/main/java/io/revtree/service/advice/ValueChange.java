package io.revtree.service.advice;

import io.revtree.ConfigChange;
import io.revtree.FieldPath;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.TreeService;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The change of one value of a node, or with {@link FieldPath#NODE} the addition or removal of the node. The sides are JSON, so that those
 * of different schemas can be compared; null is an absent one.
 */
record ValueChange(
        String path,
        FieldPath field,
        @Nullable String before,
        @Nullable String after) {
    private static final String PRESENT = "{}";

    static List<ValueChange> of(TreeService service, ConfigChange change) {
        if (change.before() == null || change.after() == null) {
            return List.of(new ValueChange(
                    change.path(),
                    FieldPath.NODE,
                    change.before() == null ? null : PRESENT,
                    change.after() == null ? null : PRESENT));
        }
        return service.leaves(change).stream()
                .map(leaf -> new ValueChange(change.path(), leaf.field(), json(leaf.before()), json(leaf.after())))
                .toList();
    }

    private static @Nullable String json(@Nullable NestedValue side) {
        return side == null || side.value() == null ? null : side.json();
    }

    /** Returns whether this change ends where an earlier one of the same node began. */
    boolean reverses(ValueChange earlier) {
        return field.equals(earlier.field) && Objects.equals(after, earlier.before);
    }

    /** Returns whether this change touches a field of its node, or with {@link FieldPath#NODE} its existence. */
    boolean touches(FieldPath other) {
        return other.startsWith(field) || (!other.equals(FieldPath.NODE) && field.startsWith(other));
    }

    boolean addsNode() {
        return field.equals(FieldPath.NODE) && before == null;
    }

    /** Returns the place without the values, which may be secrets. */
    @Override
    public String toString() {
        return field.equals(FieldPath.NODE) ? path : path + " " + field;
    }
}
