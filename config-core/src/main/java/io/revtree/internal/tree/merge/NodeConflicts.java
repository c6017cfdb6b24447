package io.revtree.internal.tree.merge;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.proto.wire.MergePath;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.util.diff3.ListMerge.Dispute;
import io.revtree.internal.util.diff3.ListMerge.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Factory of the conflicts in the fields of one node, which share its parsed messages. Not thread-safe; the conflicts are. */
final class NodeConflicts {

    private static final int CHILDREN_SHOWN_MAX = 100;

    private final TreeSchema schema;
    private final ConfigPath path;
    private final Node base;
    private final Node ours;
    private final Node theirs;

    /** The base, ours and theirs as values; parsed for the first conflict. */
    private final List<NestedValue> parsed = new ArrayList<>(0);

    NodeConflicts(TreeSchema schema, ConfigPath path, Node base, Node ours, Node theirs) {
        this.schema = schema;
        this.path = path;
        this.base = base;
        this.ours = ours;
        this.theirs = theirs;
    }

    /** Returns the conflict at a place in the own fields. */
    Conflict inField(MergePath place) {
        List<NestedValue> nodes = parsed();
        if (!schema.isDeepMerge()) {
            // The name has no keys of maps, so it leads no further than plain sub-messages.
            FieldPath field = FieldPath.parse(FieldValues.valuePath(ours.type().descriptor(), place.name()));
            return conflict(
                    place.name(),
                    new Found(
                            () -> value(nodes.get(0), field, null),
                            () -> value(nodes.get(1), field, null),
                            () -> value(nodes.get(2), field, null)));
        }
        Dispute runs = place.dispute();
        return conflict(
                place.name(),
                new Found(
                        () -> value(nodes.get(0), place.inBase(), runs == null ? null : runs.base()),
                        () -> value(nodes.get(1), place.inOurs(), runs == null ? null : runs.ours()),
                        () -> value(nodes.get(2), place.inTheirs(), runs == null ? null : runs.theirs())));
    }

    /** Returns the conflict of a whole child field; null stands for one that the schema does not know. */
    Conflict inChildren(int number, @Nullable ChildField field) {
        return field == null
                ? conflict(String.valueOf(number), Conflict.Values.NONE)
                : conflict(
                        field.name(),
                        new Found(
                                children(base, field, null),
                                children(ours, field, null),
                                children(theirs, field, null)));
    }

    /** Returns the conflict of a run of children. */
    Conflict inChildren(ChildField field, Dispute runs, @Nullable String keyField) {
        return conflict(
                MergePath.NODE.field(field.name()).run(runs, keyField).name(),
                new Found(
                        children(base, field, runs.base()),
                        children(ours, field, runs.ours()),
                        children(theirs, field, runs.theirs())));
    }

    private Conflict conflict(String field, Conflict.Values values) {
        List<Message> nodes = parsed().stream()
                .map(node -> (Message) Objects.requireNonNull(node.value()))
                .toList();
        return new Conflict(path.toString(), field, nodes.get(0), nodes.get(1), nodes.get(2), values, null);
    }

    private List<NestedValue> parsed() {
        if (parsed.isEmpty()) {
            List.of(base, ours, theirs)
                    .forEach(node -> parsed.add(NestedValue.of(ValueTypes.of(schema), node.message())));
        }
        return parsed;
    }

    /** Reads a run of children, or all for null, while the merge still keeps them in the store. */
    private Supplier<Conflict.@Nullable Value> children(Node node, ChildField field, @Nullable Run run) {
        Container container = node.containerOrEmpty(field);
        int from = run == null ? 0 : run.from();
        int count = run == null ? Math.toIntExact(container.size()) : run.count();
        List<Message> shown = new ArrayList<>();
        for (int i = 0; i < Math.min(count, CHILDREN_SHOWN_MAX); i++) {
            shown.add(Objects.requireNonNull(container.get(Key.ofPosition(from + i)))
                    .message());
        }
        ValueTypes types = ValueTypes.of(schema);
        return () -> count == 0
                ? null
                : new Conflict.Value(
                        field.name() + "[" + from + "]",
                        "/" + field.name() + "/" + from,
                        count,
                        array(shown.stream()
                                .map(child -> NestedValue.of(types, child))
                                .toList()));
    }

    private static Conflict.@Nullable Value value(NestedValue node, FieldPath field, @Nullable Run run) {
        List<FieldPath.Step> steps = field.steps();
        if (steps.isEmpty() || (run != null && run.count() == 0)) {
            return null;
        }
        try {
            NestedValue owner = node.at(new FieldPath(steps.subList(0, steps.size() - 1)));
            if (run != null) {
                List<NestedValue> all = owner.parts();
                if (all.size() < run.from() + run.count()) {
                    return null;
                }
                List<NestedValue> elements = all.subList(run.from(), run.from() + run.count());
                return new Conflict.Value(
                        elements.get(0).path().toString(), elements.get(0).pointer(), run.count(), array(elements));
            }
            NestedValue value = orOtherMember(owner.at(FieldPath.NODE.with(steps.get(steps.size() - 1))), owner);
            return value.value() == null
                    ? null
                    : new Conflict.Value(value.path().toString(), value.pointer(), 0, value.json());
        } catch (InvalidPathException e) {
            return null; // within a field that only a newer schema has, or an Any that JSON shows as bytes
        }
    }

    /** Returns a value, or the member of its oneof that is set instead. */
    private static NestedValue orOtherMember(NestedValue value, NestedValue owner) {
        OneofDescriptor oneof = oneofOf(value);
        return oneof == null
                ? value
                : owner.parts().stream()
                        .filter(part -> oneof.equals(oneofOf(part)))
                        .findFirst()
                        .orElse(value);
    }

    private static @Nullable OneofDescriptor oneofOf(NestedValue value) {
        FieldDescriptor field = value.field();
        return field == null ? null : field.getRealContainingOneof();
    }

    private static String array(List<NestedValue> elements) {
        return elements.stream().map(NestedValue::json).collect(Collectors.joining(",", "[", "]"));
    }

    /** Values that are found on demand, since a transaction that is repeated never looks at them. */
    private record Found(
            Supplier<Conflict.@Nullable Value> inBase,
            Supplier<Conflict.@Nullable Value> inOurs,
            Supplier<Conflict.@Nullable Value> inTheirs)
            implements Conflict.Values {

        @Override
        public Conflict.@Nullable Value base() {
            return inBase.get();
        }

        @Override
        public Conflict.@Nullable Value ours() {
            return inOurs.get();
        }

        @Override
        public Conflict.@Nullable Value theirs() {
            return inTheirs.get();
        }
    }
}
