package io.revtree.service.root;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.RevisionId;
import io.revtree.json.FieldValues;
import io.revtree.json.JsonCodec;
import io.revtree.json.JsonPart;
import io.revtree.service.request.Patch;
import io.revtree.service.request.RequestException;
import io.revtree.service.value.Assignments;
import io.revtree.service.value.FieldUpdate;
import java.util.ArrayList;
import java.util.List;

/** The application of a {@link Patch} to one node. Each form yields new values and, unless it merges, a mask. */
final class Patching {

    private final ConfigTransaction transaction;
    private final String path;
    private final JsonCodec codec;

    Patching(ConfigTransaction transaction, String path, JsonCodec codec) {
        this.transaction = transaction;
        this.path = path;
        this.codec = codec;
    }

    void apply(Patch patch) {
        if (patch instanceof Patch.Merge merge) {
            transaction.update(path, merged(merge.changes()));
        } else if (patch instanceof Patch.Fields fields) {
            update(FieldUpdate.of(fields.values(), fields.names()));
            setUnknown(fields.values().getUnknownFields());
        } else if (patch instanceof Patch.Leaves leaves) {
            update(FieldUpdate.of(leaves.values(), mask(leaves)));
        } else {
            update(Assignments.toSet(((Patch.Assigned) patch).assignments(), transaction.get(path), codec));
        }
    }

    private void update(FieldUpdate fields) {
        transaction.update(path, fields.message(), fields.mask());
    }

    /** Sets the fields that the schema does not have, which a mask cannot name. */
    private void setUnknown(UnknownFieldSet unknown) {
        if (!unknown.asMap().isEmpty()) {
            transaction.update(
                    path,
                    transaction.get(path).toBuilder().setUnknownFields(unknown).buildPartial());
        }
    }

    private Message merged(JsonPart changes) {
        Message present = transaction.get(path);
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
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && transaction.exists(below(field))
                && (!field.isRepeated() || transaction.count(below(field)) > 0);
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
        return (one + ".").startsWith(other + ".") || (other + ".").startsWith(one + ".");
    }

    /** Sets a field, and returns whether that was a change. The tree knows which fields it does not store. */
    private boolean changes(Message values, String field) {
        RevisionId before = transaction.revision(path, 0);
        update(FieldUpdate.of(values, List.of(field)));
        return !transaction.revision(path, 0).equals(before);
    }
}
