package io.revtree.internal.workflow.ledger;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.workflow.rollout.WavePlan.WaveValue;
import io.revtree.ledger.LedgerProtos.Result;
import org.jspecify.annotations.Nullable;

/** The field by which the targets of a roll-out are ordered, in one state of the tree. Immutable. */
final class WaveField {

    private final @Nullable FieldPath field;
    private final CommitState state;
    private final ValueTypes types;

    /**
     * Finds the field.
     *
     * @param name empty for none, so that all values are unset
     * @throws InvalidPathException if the targets lack it, or it cannot order them
     */
    WaveField(String name, TargetPattern pattern, CommitState state) {
        this.field = name.isEmpty() ? null : FieldPath.parse(name);
        this.state = state;
        this.types = ValueTypes.of(state.schema());
        if (field == null) {
            return;
        }
        for (Descriptor type : state.tree().types(pattern.pattern())) {
            NestedValue place = NestedValue.of(types, DynamicMessage.getDefaultInstance(type))
                    .refusingChildren(field)
                    .at(field);
            if (place.isSecret() || place.isWholeList() || (place.messageType() != null && !place.isFree())) {
                throw new InvalidPathException(
                        name, "cannot order waves; name a single number, text or enum value that is not a secret");
            }
        }
    }

    /** Returns the value of a target. A removed one has that of its applied state. */
    WaveValue of(String path, Records records) {
        Message node = field == null ? null : state.<@Nullable Message>unlessDamaged(() -> node(path, records), null);
        NestedValue place = field == null || node == null
                ? null
                : NestedValue.of(types, node).at(field);
        Object value = place == null ? null : place.value();
        if (place == null || value == null) {
            return WaveValue.UNSET;
        } else if (value instanceof EnumValueDescriptor constant) {
            return new WaveValue(constant.getNumber(), place.text());
        }
        return new WaveValue(
                place.text().matches("-?\\d+(\\.\\d+)?") ? Double.parseDouble(place.text()) : Double.MAX_VALUE,
                place.text());
    }

    private @Nullable Message node(String path, Records records) {
        if (state.has(path)) {
            return state.tree().readOwn(path);
        }
        Result last = records.result(path);
        return last == null
                ? null
                : new DetachedNode(
                                state.tree(),
                                ConfigPath.parse(path),
                                state.converted(path, last.getApplied().getState()))
                        .read(null);
    }
}
