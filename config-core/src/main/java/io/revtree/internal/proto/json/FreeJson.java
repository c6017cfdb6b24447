package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Set;

/** The fields of free JSON. */
public final class FreeJson {
    private static final Set<String> TYPES =
            Set.of("google.protobuf.Value", "google.protobuf.Struct", "google.protobuf.ListValue");

    private FreeJson() {}

    /** Returns whether each value of a field is a Value, a Struct or a ListValue. */
    public static boolean isTypeOf(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && TYPES.contains(field.getMessageType().getFullName());
    }
}
