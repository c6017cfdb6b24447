package io.revtree.internal.workflow.reconciler.due;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.DetachedNode;
import io.revtree.internal.workflow.reconciler.input.TargetPattern;
import io.revtree.internal.workflow.reconciler.plan.Ring;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The field of {@code --wave-by} in one state of the tree, which gives each target its {@link Ring}. Immutable. */
public final class WaveField {

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    private final @Nullable FieldPath field;
    private final CommitState state;
    private final ValueTypes types;
    private boolean losesZero;

    /**
     * Finds the field.
     *
     * @param name empty for none, so that all values are unset
     * @throws InvalidPathException if the targets lack it, or it cannot order them
     */
    public WaveField(String name, TargetPattern pattern, CommitState state) {
        this.field = name.isEmpty() ? null : FieldPath.parse(name);
        this.state = state;
        this.types = ValueTypes.of(state.nextSchema());
        if (field == null) {
            return;
        }
        for (NestedValue place : pattern.scalars(name, state.nextSchema(), "order waves")) {
            FieldDescriptor declared = place.field();
            losesZero |= declared != null && !declared.hasPresence() && !place.isText();
        }
    }

    /** Returns whether a target may have the ring 0 in a field where protobuf cannot tell 0 from unset, so that it comes last instead of first. */
    public boolean losesZero(TargetPattern pattern) {
        return losesZero
                && state.unlessDamaged(
                        () -> state.tree()
                                .find(pattern.pattern(), null)
                                .anyMatch(node -> of(node.path(), null).equals(Ring.UNSET)),
                        false);
    }

    /** Returns the ring of a target. A removed one has that of its applied state, if the records are given. */
    public Ring of(String path, @Nullable LedgerRecords records) {
        try {
            Message node = field == null ? null : node(state, path, records);
            return field == null || node == null
                    ? Ring.UNSET
                    : valueAt(NestedValue.of(types, node).at(field));
        } catch (InvalidPathException e) {
            return Ring.UNSET; // free JSON of another shape
        }
    }

    private static Ring valueAt(NestedValue place) {
        Object value = place.value();
        if (value == null || place.text().isEmpty()) {
            return Ring.UNSET;
        } else if (value instanceof EnumValueDescriptor constant) {
            return new Ring(constant.getNumber(), place.text());
        }
        return new Ring(
                NUMBER.matcher(place.text()).matches() ? Double.parseDouble(place.text()) : Double.MAX_VALUE,
                place.text());
    }

    /** Returns the own fields of a target, or else those of its applied state if the records are given; null if neither can be read. */
    static @Nullable Message node(CommitState state, String path, @Nullable LedgerRecords records) {
        if (state.has(path)) {
            return state.unlessDamaged(() -> Optional.of(state.tree().readOwn(path)), Optional.<Message>empty())
                    .orElse(null);
        }
        CallResult last = records == null ? null : records.result(path);
        return last == null
                ? null
                : new DetachedNode(
                                state.tree(),
                                ConfigPath.parse(path),
                                state.converted(path, last.applied().content()))
                        .read(null);
    }
}
