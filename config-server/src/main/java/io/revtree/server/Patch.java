package io.revtree.server;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.json.JsonPart;
import io.revtree.server.CommitsResource.Edit;

/**
 * The edit of a PATCH request: a JSON Merge Patch on the own fields of a node.
 *
 * @param changes the patch
 */
record Patch(String path, JsonPart changes, TreeJson json) implements Edit {

    static final String TYPE = "application/merge-patch+json";

    @Override
    public void apply(ConfigTransaction transaction) {
        Message present = transaction.get(path);
        for (String name : changes.names()) {
            FieldDescriptor field = json.codec().field(present.getDescriptorForType(), name);
            if (field != null) {
                refuseChildren(transaction, field);
            }
        }
        transaction.update(path, json.codec().patch(present, changes));
    }

    /** Refuses a field that has children: null or an empty list would leave them as they are. */
    private void refuseChildren(ConfigTransaction transaction, FieldDescriptor field) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return;
        }
        String below = ConfigPath.parse(path).field(field.getName()).toString();
        if (transaction.exists(below) && (!field.isRepeated() || transaction.count(below) > 0)) {
            throw changes.refusal("a patch changes the node's own fields, and " + field.getName()
                    + " holds children; change or remove them at " + below);
        }
    }
}
