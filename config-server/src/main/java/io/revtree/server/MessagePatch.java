package io.revtree.server;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.ConfigTransaction;
import io.revtree.RevisionId;
import io.revtree.json.FieldValues;
import io.revtree.server.CommitsResource.Edit;
import java.util.ArrayList;
import java.util.List;

/**
 * A patch over gRPC: it sets the fields that a mask names, or else those that a message has.
 *
 * @param name what errors call the edit
 * @param values the new values
 * @param fields the mask; empty for the fields that the message has
 */
record MessagePatch(String name, String path, Message values, List<String> fields) implements Edit {

    @Override
    public void apply(ConfigTransaction transaction) {
        List<String> given = new ArrayList<>();
        addGiven(values, transaction.get(path), "", given);
        if (fields.isEmpty()) {
            update(transaction, given);
            return;
        }
        // A client may send back the node that it has read. A value that is new, however, was meant to be set.
        for (String field : given) {
            if (fields.stream().noneMatch(named -> overlap(named, field)) && changes(transaction, field)) {
                throw HttpFault.badRequest(name + ": patch has another value for " + field + " than " + path
                        + ", and fields does not name it; name it too, or leave it out of patch");
            }
        }
        update(transaction, fields);
    }

    /** Adds the paths of the values in a message. Lists, maps and protobuf's own messages are one value each. */
    private void addGiven(Message patch, Message present, String prefix, List<String> given) {
        UnknownFieldSet kept = present.getUnknownFields();
        patch.getUnknownFields().asMap().forEach((number, value) -> {
            if (!value.equals(kept.getField(number))) {
                throw HttpFault.badRequest(
                        name + ": " + patch.getDescriptorForType().getFullName() + " has no field " + number
                                + " in the tree's schema; add it there first");
            }
        });
        patch.getAllFields().forEach((field, value) -> {
            String place = prefix + field.getName();
            if (!FieldValues.hasFields(field)) {
                given.add(place);
                return;
            }
            int count = given.size();
            addGiven((Message) value, (Message) present.getField(field), place + ".", given);
            if (given.size() == count && !present.hasField(field)) {
                given.add(place); // a message without values, which says only that it is set
            }
        });
    }

    private static boolean overlap(String one, String other) {
        return (one + ".").startsWith(other + ".") || (other + ".").startsWith(one + ".");
    }

    /** Sets a field, and returns whether that was a change. The tree knows which fields it does not store. */
    private boolean changes(ConfigTransaction transaction, String field) {
        RevisionId before = transaction.revision(path, 0);
        update(transaction, List.of(field));
        return !transaction.revision(path, 0).equals(before);
    }

    private void update(ConfigTransaction transaction, List<String> mask) {
        transaction.update(
                path, values, FieldMask.newBuilder().addAllPaths(mask).build());
    }
}
