package io.revtree.internal.workflow.reconciler.device;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The field by which a driver finds the device of a target, in one state of the tree. A device is named by the hash of the field's value.
 * Immutable.
 */
public final class IdentityField {

    private static final int HASH_BYTES = 16;

    private final FieldPath field;
    private final CommitState state;
    private final ValueTypes types;

    IdentityField(String name, CommitState state) {
        this.field = FieldPath.parse(name);
        this.state = state;
        this.types = ValueTypes.of(state.schema());
    }

    /** Throws {@link InvalidPathException} if the targets lack the field, or it cannot be an identity. */
    public static void check(String name, TargetPattern pattern, TreeSchema schema) {
        List<NestedValue> _ = pattern.scalars(name, schema, "identify a device");
    }

    /** Returns the device that the node of a target names; nothing for a removed target or an unset field. */
    Optional<String> wanted(String path) {
        return state.has(path)
                ? state.unlessDamaged(() -> of(state.tree().readOwn(path)), Optional.<String>empty())
                : Optional.empty();
    }

    /** Returns the same for a recorded state of the target, which is empty for none. */
    Optional<String> of(String path, ByteString copy) {
        return copy.isEmpty()
                ? Optional.empty()
                : of(state.typeAt(path).parse(state.converted(path, copy).toByteArray()));
    }

    private Optional<String> of(Message node) {
        try {
            NestedValue place = NestedValue.of(types, node).at(field);
            return place.value() == null || place.text().isBlank()
                    ? Optional.empty()
                    : Optional.of(HexFormat.of()
                            .formatHex(Read.hash(Stream.of(place.text())).toByteArray(), 0, HASH_BYTES));
        } catch (InvalidPathException e) {
            return Optional.empty(); // free JSON of another shape, or a field that its program has not stored yet
        }
    }
}
