package io.revtree.internal.proto.value;

import io.revtree.FieldPath;
import io.revtree.LeafChange;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A {@link LeafChange} whose sides know their fields, and whether they are secrets. */
public record ChangedLeaf(
        String path,
        LeafChange.Kind kind,
        @Nullable NestedValue before,
        @Nullable NestedValue after) {

    /** Returns the value after the change, or else that before it. */
    public NestedValue subject() {
        return after != null ? after : Objects.requireNonNull(before);
    }

    /** Returns the path of the subject in its node. */
    public FieldPath field() {
        return subject().path();
    }

    /** Returns this change as the public API has it. */
    public LeafChange toPublic() {
        return new LeafChange(path, kind, before, after);
    }
}
