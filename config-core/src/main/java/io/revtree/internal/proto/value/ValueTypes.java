package io.revtree.internal.proto.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a schema that nested values need.
 *
 * @param root the type of the tree's root, which knows the children and the types for an Any
 * @param mergeKeys the keys of lists
 * @param secretFields the full names of the fields that are marked as secret
 */
public record ValueTypes(NodeType root, MergeKeys mergeKeys, Set<String> secretFields) {

    /** Creates the types of stored values, whose secrets are sealed and so are texts like others. */
    public ValueTypes(NodeType root, MergeKeys mergeKeys) {
        this(root, mergeKeys, Set.of());
    }

    /** Lookup of the merge keys of a schema. */
    @FunctionalInterface
    public interface MergeKeys {

        /** Returns the name of the field that identifies the elements of a list; null if there is none. */
        @Nullable
        String of(FieldDescriptor list);
    }

    /** Returns the types of a schema. */
    public static ValueTypes of(TreeSchema schema) {
        return new ValueTypes(schema.root(), schema::mergeKey, schema.secretFields());
    }

    JsonCodec codec() {
        return secretFields.isEmpty() ? root.codec() : root.codec().withSecrets(type -> secretFields);
    }

    /** Returns whether a field of a node holds children. */
    boolean holdsChildren(FieldDescriptor field) {
        Set<NodeType> seen = new HashSet<>(Set.of(root));
        Deque<NodeType> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            NodeType type = open.pop();
            if (type.fullName().equals(field.getContainingType().getFullName())) {
                return type.child(field.getNumber()) != null;
            }
            type.children().stream().map(ChildField::type).filter(seen::add).forEach(open::add);
        }
        return false;
    }
}
