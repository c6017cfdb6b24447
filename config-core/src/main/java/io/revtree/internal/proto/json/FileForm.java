package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.options.Options;
import org.jspecify.annotations.Nullable;

/** The options by which a schema describes the file of a node: {@code revtree.file_name} and {@code revtree.file_content}. */
public final class FileForm {
    private FileForm() {}

    /** Returns whether the value of a field is the name of the file, and not a part of its text. */
    public static boolean isName(FieldDescriptor field) {
        return isSet(field.getOptions(), Options.FILE_NAME_FIELD_NUMBER);
    }

    /** Returns the map or Struct with the names at the top of a file; null if these names are fields. */
    public static @Nullable FieldDescriptor content(Descriptor type) {
        for (FieldDescriptor field : type.getFields()) {
            if ((field.isMapField() || isStruct(field))
                    && isSet(field.getOptions(), Options.FILE_CONTENT_FIELD_NUMBER)) {
                return field;
            }
        }
        return null;
    }

    private static boolean isStruct(FieldDescriptor field) {
        return !field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFullName().equals("google.protobuf.Struct");
    }

    private static boolean isSet(Message options, int number) {
        return options.getUnknownFields().getField(number).getVarintList().contains(1L);
    }
}
