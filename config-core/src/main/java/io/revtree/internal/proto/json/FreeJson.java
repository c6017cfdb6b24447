package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Set;

/** The fields of free JSON, and the option under which such a field has the names and types of a file. */
public final class FreeJson {
    private static final Set<String> TYPES =
            Set.of("google.protobuf.Value", "google.protobuf.Struct", "google.protobuf.ListValue");

    private FreeJson() {}

    /** Returns whether each value of a field is a Value, a Struct or a ListValue. */
    public static boolean isTypeOf(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && TYPES.contains(field.getMessageType().getFullName());
    }

    /** Returns whether the file of a field has the option {@code revtree.plain_spelling}. */
    public static boolean hasPlainSpelling(FieldDescriptor field) {
        return FileForm.hasPlainSpelling(field.getFile());
    }
}
