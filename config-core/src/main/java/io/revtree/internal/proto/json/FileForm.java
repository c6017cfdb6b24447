package io.revtree.internal.proto.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.Message;
import io.revtree.options.Options;
import io.revtree.options.RulesProto;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options by which a schema describes the file of a node, which {@code revtree/options.proto} and {@code revtree/rules.proto} declare. */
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

    /** Returns whether each file of a type is one object of its fields, and never a map, a list or several documents. */
    public static boolean hasOnlyFields(Descriptor type) {
        return content(type) == null && items(type) == null && nextDocuments(type) == null;
    }

    /** Returns the map or Struct with the names at the top of a file; null if these names are fields. */
    public static @Nullable FieldDescriptor content(Descriptor type) {
        for (FieldDescriptor field : type.getFields()) {
            if ((field.isMapField() || holdsOne(field, "google.protobuf.Struct"))
                    && isSet(field.getOptions(), Options.fileContent)) {
                return field;
            }
        }
        return null;
    }

    /** Returns the field with the elements of a file that is a list; null if the type has none. */
    public static @Nullable FieldDescriptor items(Descriptor type) {
        for (FieldDescriptor field : type.getFields()) {
            if (canHoldItems(field) && isSet(field.getOptions(), RulesProto.fileItems)) {
                return field;
            }
        }
        return null;
    }

    public static boolean canHoldItems(FieldDescriptor field) {
        return (field.isRepeated() && !field.isMapField()) || holdsOne(field, "google.protobuf.ListValue");
    }

    /** Returns the field with the documents that follow the first one of a file; null if the type has none. */
    public static @Nullable FieldDescriptor nextDocuments(Descriptor type) {
        for (FieldDescriptor field : type.getFields()) {
            if (isNextDocuments(field)) {
                return field;
            }
        }
        return null;
    }

    public static boolean isNextDocuments(FieldDescriptor field) {
        return canHoldDocuments(field) && isSet(field.getOptions(), RulesProto.nextDocuments);
    }

    public static boolean canHoldDocuments(FieldDescriptor field) {
        return field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().equals(field.getContainingType());
    }

    /** Returns the documents of a node's file: the node without its next documents, and then these. */
    public static List<Message> documents(Message node) {
        FieldDescriptor next = nextDocuments(node.getDescriptorForType());
        if (next == null || node.getRepeatedFieldCount(next) == 0) {
            return List.of(node);
        }
        return Stream.concat(
                        Stream.of(node.toBuilder().clearField(next).buildPartial()),
                        ((List<?>) node.getField(next)).stream().map(Message.class::cast))
                .toList();
    }

    /** Returns whether a document is a list. One without values is, if its type can have nothing but a list. */
    public static boolean isList(Message document) {
        Descriptor type = document.getDescriptorForType();
        FieldDescriptor items = items(type);
        return items != null
                && hasAtMost(document, items)
                && (document.getAllFields().containsKey(items)
                        || (items.isRepeated()
                                && type.getFields().stream()
                                        .allMatch(field ->
                                                field.equals(items) || isKey(field) || canHoldDocuments(field))));
    }

    /** Returns whether a document has no values besides its key and one field. */
    public static boolean hasAtMost(Message document, @Nullable FieldDescriptor only) {
        return document.getUnknownFields().asMap().isEmpty()
                && document.getAllFields().keySet().stream().allMatch(field -> field.equals(only) || isKey(field));
    }

    /** Returns whether a field has the name of the file. Its option is false if the files repeat that name. */
    static boolean isKey(FieldDescriptor field) {
        return field.getOptions().getUnknownFields().hasField(Options.FILE_NAME_FIELD_NUMBER)
                || field.getOptions().hasExtension(Options.fileName);
    }

    private static boolean holdsOne(FieldDescriptor field, String type) {
        return !field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFullName().equals(type);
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
