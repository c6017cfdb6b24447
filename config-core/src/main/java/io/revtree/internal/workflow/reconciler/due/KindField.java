package io.revtree.internal.workflow.reconciler.due;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.StableHash;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The field of {@code --canary-per} in one state of the tree, which gives each target its kinds. A kind is the hash of a value, or of an
 * element of a list. The targets without a value are one more kind. Immutable.
 */
public final class KindField {

    private final @Nullable FieldPath field;
    private final CommitState state;
    private final ValueTypes types;

    /** The seed of the hashes, so that a pass counts for no kind of another field. */
    private final long seed;

    /**
     * Finds the field.
     *
     * @param name empty for none, so that no target has a kind
     * @throws InvalidPathException if the targets lack it, or its values cannot be kinds
     */
    public KindField(String name, TargetPattern pattern, CommitState state) {
        this.field = name.isEmpty() ? null : FieldPath.parse(name);
        this.state = state;
        this.types = ValueTypes.of(state.nextSchema());
        this.seed = StableHash.of(0, name);
        if (field != null && !pattern.places(field, state.nextSchema()).stream().allMatch(KindField::canServe)) {
            throw new InvalidPathException(
                    name,
                    "cannot choose canaries; name a number, a text, an enum value or a list of them that is not a secret");
        }
    }

    private static boolean canServe(NestedValue place) {
        FieldDescriptor declared = place.field();
        boolean holdsMessages = declared != null && declared.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return !place.isSecret() && (place.isFree() || !holdsMessages);
    }

    /** Returns the sorted kinds of a target. A removed one has those of its applied state. */
    public List<Long> of(String path, LedgerRecords records) {
        if (field == null) {
            return List.of();
        }
        List<Long> kinds = values(field, WaveField.node(state, path, records)).stream()
                .map(value -> StableHash.of(seed, value.isJsonPrimitive() ? value.getAsString() : value.toString()))
                .distinct()
                .sorted()
                .toList();
        return kinds.isEmpty() ? List.of(StableHash.of(seed, "")) : kinds;
    }

    private List<JsonElement> values(FieldPath path, @Nullable Message node) {
        if (node == null) {
            return List.of();
        }
        try {
            JsonElement value = NestedValue.of(types, node).at(path).element();
            return value.isJsonArray()
                    ? value.getAsJsonArray().asList()
                    : value.isJsonNull() ? List.of() : List.of(value);
        } catch (InvalidPathException e) {
            return List.of(); // free JSON of another shape
        }
    }
}
