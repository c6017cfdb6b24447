package io.revtree.internal.proto.wire;

import com.google.protobuf.Descriptors.FieldDescriptor;
import org.jspecify.annotations.Nullable;

/** The knowledge of a tree's schema that deep merges need beyond the shapes of nodes. */
public interface DeepTypes {

    /** Returns the shape of a message in an Any; null if the schema does not have its type. */
    @Nullable
    MessageShape packed(String fullName);

    /** Returns the name of the field by which the elements of a list are aligned; null if there is none. */
    @Nullable
    String mergeKey(FieldDescriptor list);
}
