package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.GeneratedMessage;
import io.revtree.options.Options;
import org.jspecify.annotations.Nullable;

/** The options by which a schema describes the file of a node, which {@code revtree/options.proto} declares. */
public final class FileForm {
    private FileForm() {}

    /** Returns whether the fields of a proto file are spelled as in hand-written files. */
    public static boolean hasPlainSpelling(FileDescriptor file) {
        return isSet(file.getOptions(), Options.plainSpelling);
    }

    /** Returns whether the value of a field is the name of the file, and not a part of its text. */
    public static boolean isName(FieldDescriptor field) {
        return isSet(field.getOptions(), Options.fileName);
    }

    /** Returns whether files have the {@link NonStringLiterals} of a field, or of the values of a map, without quotes. */
    public static boolean isUnquoted(FieldDescriptor field) {
        Descriptor owner = field.getContainingType();
        return owner.getOptions().getMapEntry()
                ? owner.getContainingType().getFields().stream()
                        .anyMatch(
                                map -> map.isMapField() && map.getMessageType().equals(owner) && isUnquoted(map))
                : isSet(field.getOptions(), Options.unquoted);
    }

    /** Returns the map or Struct with the names at the top of a file; null if these names are fields. */
    public static @Nullable FieldDescriptor content(Descriptor type) {
        for (FieldDescriptor field : type.getFields()) {
            if ((field.isMapField() || isStruct(field)) && isSet(field.getOptions(), Options.fileContent)) {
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

    /** A generated class has the option as an extension, and a stored schema as an unknown field. */
    private static <O extends GeneratedMessage.ExtendableMessage<O>> boolean isSet(
            O options, GeneratedMessage.GeneratedExtension<O, Boolean> option) {
        return options.getUnknownFields()
                        .getField(option.getNumber())
                        .getVarintList()
                        .contains(1L)
                || options.getExtension(option);
    }
}
