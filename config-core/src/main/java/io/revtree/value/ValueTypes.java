package io.revtree.value;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.json.JsonCodec;
import io.revtree.schema.NodeType;
import io.revtree.schema.TreeSchema;
import org.jspecify.annotations.Nullable;

/**
 * The part of a schema that nested values need.
 *
 * @param root the type of the tree's root, which knows the children and the types for an Any
 * @param mergeKeys the keys of lists
 */
public record ValueTypes(NodeType root, MergeKeys mergeKeys) {

    /** Lookup of the merge keys of a schema. */
    @FunctionalInterface
    public interface MergeKeys {

        /** Returns the name of the field that identifies the elements of a list; null if there is none. */
        @Nullable
        String of(FieldDescriptor list);
    }

    /** Returns the types of a schema. */
    public static ValueTypes of(TreeSchema schema) {
        return new ValueTypes(schema.root(), schema::mergeKey);
    }

    JsonCodec codec() {
        return root.codec();
    }
}
