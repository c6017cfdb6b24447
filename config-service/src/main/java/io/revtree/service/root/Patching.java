package io.revtree.service.root;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.FieldPath;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.RevisionId;
import io.revtree.Schema;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.FieldAssignment;
import io.revtree.service.value.MaskedValues;
import io.revtree.service.value.NodeValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The application of a {@link Patch} to one node. Each form yields new values and, unless it merges, a mask. */
final class Patching {

    /** Each path writes the node once more. */
    private static final int LIST_PATHS_MAX = 1000;

    private final ConfigTransaction transaction;
    private final Edit.Update edit;
    private final String path;
    private final Function<Descriptor, Schema> schemaOf;
    private final JsonCodec codec;
    private final PositionGuard positions;
    private @Nullable Message written;

    Patching(
            ConfigTransaction transaction,
            Edit.Update edit,
            Function<Descriptor, Schema> schemaOf,
            JsonCodec codec,
            PositionGuard positions) {
        this.transaction = transaction;
        this.edit = edit;
        this.path = edit.path();
        this.schemaOf = schemaOf;
        this.codec = codec;
        this.positions = positions;
    }

    /**
     * Applies the patch.
     *
     * @param present returns the node. Many edits are faster if that needs no read of the transaction between them
     */
    void apply(Supplier<Message> present) {
        switch (edit.patch()) {
            case Patch.Merge merge -> {
                written = merged(present.get(), merge.changes());
                transaction.update(path, written);
            }
            case Patch.Fields fields -> {
                update(MaskedValues.of(fields.values(), fields.names()));
                setUnknown(fields.values().getUnknownFields());
            }
            case Patch.Leaves leaves -> setLeaves(leaves);
            case Patch.Value value -> {
                NestedValue node = valuesOf(present.get());
                guard(List.of(value.field()), node);
                update(NodeValues.with(node, value.field(), value.value()));
            }
            case Patch.Assigned assigned -> assign(present.get(), assigned.assignments());
        }
    }

    /** Returns the size of the values that the patch has passed to the transaction. */
    int writtenBytes() {
        return written == null ? 0 : written.getSerializedSize();
    }

    /** Refuses too many paths into lists, and positions that others may have shifted. */
    private void guard(List<FieldPath> fields, NestedValue node) {
        long count = fields.stream()
                .filter(field -> !field.steps().stream().allMatch(Patching::isMember))
                .count();
        if (count > LIST_PATHS_MAX) {
            throw RequestException.unfit(path + ": one edit takes at most " + LIST_PATHS_MAX + " paths into lists, not "
                    + count + "; give the list as a whole");
        }
        positions.check(edit, fields, node, transaction);
    }

    private static boolean isMember(FieldPath.Step step) {
        return step instanceof FieldPath.Name || step instanceof FieldPath.Key;
    }

    private NestedValue valuesOf(Message node) {
        return NodeValues.of(schemaOf.apply(node.getDescriptorForType()), node);
    }

    private void assign(Message node, List<String> assignments) {
        Descriptor type = node.getDescriptorForType();
        Schema schema = schemaOf.apply(type);
        List<FieldPath> fields = assignments.stream()
                .map(each -> FieldAssignment.parse(each, type, codec).path())
                .toList();
        guard(fields, NodeValues.of(schema, node));
        update(Assignments.toSet(assignments, node, schema).update());
    }

    /** Sets the fields that protobuf's own masks can name, and then copies the values at paths through lists, maps and the like. */
    private void setLeaves(Patch.Leaves patch) {
        Map<Boolean, List<String>> byPlainness = mask(patch).stream()
                .collect(Collectors.partitioningBy(
                        named -> isPlain(patch.values().getDescriptorForType(), named)));
        List<FieldPath> nested = Objects.requireNonNull(byPlainness.get(false)).stream()
                .map(NodeValues::path)
                .toList();
        if (!nested.isEmpty()) {
            guard(nested, valuesOf(transaction.get(path)));
        }
        update(MaskedValues.of(patch.values(), Objects.requireNonNull(byPlainness.get(true))));
        for (FieldPath field : nested) {
            NestedValue place = NodeValues.toEdit(valuesOf(transaction.get(path)), field);
            update(MaskedValues.of(place, given(patch, field)));
        }
    }

    private @Nullable Object given(Patch.Leaves patch, FieldPath field) {
        try {
            return valuesOf(patch.values()).at(field).value();
        } catch (InvalidPathException e) {
            throw RequestException.unfit(
                    patch.name() + ": fields names " + field + ", but in patch, " + e.getMessage());
        }
    }

    /** Returns whether a path has only the names of fields in single messages. */
    private static boolean isPlain(Descriptor type, String named) {
        Descriptor owner = type;
        for (String name : named.split("\\.", -1)) {
            FieldDescriptor field = owner == null ? null : owner.findFieldByName(name);
            if (field == null) {
                return false;
            }
            boolean isSingleMessage = !field.isRepeated() && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            owner = isSingleMessage ? field.getMessageType() : null;
        }
        return true;
    }

    private void update(MaskedValues fields) {
        written = fields.message();
        if (fields.mask().getPathsCount() == 0) {
            Message _ = transaction.get(path); // a patch without values still needs its node
        } else {
            transaction.update(path, fields.message(), fields.mask());
        }
    }

    /** Sets the fields that the schema does not have, which a mask cannot name. */
    private void setUnknown(UnknownFieldSet unknown) {
        if (!unknown.asMap().isEmpty()) {
            transaction.update(
                    path,
                    transaction.get(path).toBuilder().setUnknownFields(unknown).buildPartial());
        }
    }

    private Message merged(Message present, JsonPart changes) {
        for (String name : changes.names()) {
            FieldDescriptor field = codec.field(present.getDescriptorForType(), name);
            if (field != null && hasChildren(field)) { // null or an empty list would leave them as they are
                throw changes.refusal("a patch changes the node's own fields, and " + field.getName()
                        + " holds children; change or remove them at " + below(field));
            }
        }
        return codec.patch(present, changes);
    }

    private boolean hasChildren(FieldDescriptor field) {
        try {
            return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && transaction.exists(below(field))
                    && (!field.isRepeated() || transaction.count(below(field)) > 0);
        } catch (NodeNotFoundException plainField) {
            return false;
        }
    }

    private String below(FieldDescriptor field) {
        return ConfigPath.parse(path).field(field.getName()).toString();
    }

    private List<String> mask(Patch.Leaves patch) {
        List<String> given = new ArrayList<>();
        addLeaves(patch.name(), patch.values(), transaction.get(path), "", given);
        if (patch.mask().isEmpty()) {
            return given;
        }
        // A client may send back the node that it has read. A value that is new, however, was meant to be set.
        for (String field : given) {
            if (patch.mask().stream().noneMatch(named -> overlap(named, field)) && changes(patch.values(), field)) {
                throw RequestException.unfit(patch.name() + ": patch has another value for " + field + " than " + path
                        + ", and fields does not name it; name it too, or leave it out of patch");
            }
        }
        return patch.mask();
    }

    /** Adds the paths of the values in a message. Lists, maps and protobuf's own messages are one value each. */
    private static void addLeaves(String name, Message values, Message present, String prefix, List<String> leaves) {
        UnknownFieldSet kept = present.getUnknownFields();
        values.getUnknownFields().asMap().forEach((number, value) -> {
            if (!value.equals(kept.getField(number))) {
                throw RequestException.unfit(
                        name + ": " + values.getDescriptorForType().getFullName() + " has no field " + number
                                + " in the tree's schema; add it there first");
            }
        });
        values.getAllFields().forEach((field, value) -> {
            String place = prefix + field.getName();
            if (!FieldValues.hasFields(field)) {
                leaves.add(place);
                return;
            }
            int count = leaves.size();
            addLeaves(name, (Message) value, (Message) present.getField(field), place + ".", leaves);
            if (leaves.size() == count && !present.hasField(field)) {
                leaves.add(place); // a message without values, which says only that it is set
            }
        });
    }

    private static boolean overlap(String one, String other) {
        String dotted = one.replace('[', '.') + ".";
        return dotted.startsWith(other + ".") || (other + ".").startsWith(dotted);
    }

    /** Sets a field, and returns whether that was a change. The tree knows which fields it does not store. */
    private boolean changes(Message values, String field) {
        RevisionId before = transaction.revision(path, 0);
        update(MaskedValues.of(values, List.of(field)));
        return !transaction.revision(path, 0).equals(before);
    }
}
