package io.revtree.protovalidate;

import build.buf.validate.ValidateProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofOptions;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.fault.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The types of a schema without their options, and these options beside them. The library finds no rules in such a
 * type, so a {@link Probe} checks one value and nothing inside it. Thread-safe.
 */
final class BareTypes {

    static final String ANY = "google.protobuf.Any";

    private final Map<String, Descriptor> messages = new LinkedHashMap<>();
    private final List<FieldDescriptor> extensions = new ArrayList<>();
    private final Map<String, UnknownFieldSet> options = new HashMap<>();

    /**
     * Links files, each of which stands behind its imports. The library's own files replace their stored copies, so
     * that predefined rules extend the messages that it reads.
     */
    BareTypes(FileDescriptorSet files) {
        FileDescriptor library = ValidateProto.getDescriptor();
        Map<String, FileDescriptor> linked = new HashMap<>();
        library.getDependencies().forEach(file -> linked.put(file.getName(), file));
        for (FileDescriptorProto proto : files.getFileList()) {
            if (proto.getPackage().equals(library.getPackage())
                    && proto.getMessageTypeList().stream()
                            .anyMatch(type -> type.getName().equals("FieldRules"))) {
                linked.put(proto.getName(), library);
                continue;
            }
            FileDescriptor file = linked.get(proto.getName());
            if (file == null) {
                file = link(
                        bare(proto),
                        proto.getDependencyList().stream().map(linked::get).toList());
                linked.put(proto.getName(), file);
            }
            extensions.addAll(file.getExtensions());
            file.getMessageTypes().forEach(this::add);
        }
    }

    static FileDescriptor link(FileDescriptorProto file, List<FileDescriptor> imports) {
        try {
            return FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException e) {
            throw new InvalidSchemaException(file.getName() + ": " + e.getMessage());
        }
    }

    private void add(Descriptor type) {
        messages.putIfAbsent(type.getFullName(), type);
        extensions.addAll(type.getExtensions());
        type.getNestedTypes().forEach(this::add);
    }

    private FileDescriptorProto bare(FileDescriptorProto file) {
        FileDescriptorProto.Builder bare = file.toBuilder();
        String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
        bare.getMessageTypeBuilderList().forEach(type -> strip(type, prefix + type.getName()));
        return bare.build();
    }

    private void strip(DescriptorProto.Builder type, String name) {
        if (type.hasOptions()) {
            type.setOptions((MessageOptions) takeCustom(name, type.getOptions()));
        }
        for (FieldDescriptorProto.Builder field : type.getFieldBuilderList()) {
            if (field.hasOptions()) {
                field.setOptions((FieldOptions) takeCustom(name + "." + field.getName(), field.getOptions()));
            }
        }
        for (OneofDescriptorProto.Builder oneof : type.getOneofDeclBuilderList()) {
            if (oneof.hasOptions()) {
                oneof.setOptions((OneofOptions) takeCustom(name + "." + oneof.getName(), oneof.getOptions()));
            }
        }
        type.getNestedTypeBuilderList().forEach(nested -> strip(nested, name + "." + nested.getName()));
    }

    /** Keeps the custom options of a declaration, and returns protobuf's own. */
    private Message takeCustom(String name, Message all) {
        Message unregistered = unregistered(all);
        options.putIfAbsent(name, unregistered.getUnknownFields());
        return unregistered.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .buildPartial();
    }

    /** Returns options whose extensions are all unknown fields, even if this program knows their declarations. */
    private static Message unregistered(Message options) {
        try {
            return options.newBuilderForType().mergeFrom(options.toByteString()).buildPartial();
        } catch (InvalidProtocolBufferException e) {
            throw new InvalidSchemaException("malformed options: " + e.getMessage());
        }
    }

    @Nullable
    Descriptor find(String name) {
        return messages.get(name);
    }

    Collection<Descriptor> all() {
        return messages.values();
    }

    List<FieldDescriptor> extensions() {
        return extensions;
    }

    /** Returns the encoded value of an option that is a message, or null if the declaration lacks it. */
    @Nullable
    ByteString message(GenericDescriptor declaration, int option) {
        List<ByteString> parts = optionsOf(declaration).getField(option).getLengthDelimitedList();
        return parts.isEmpty() ? null : ByteString.copyFrom(parts);
    }

    /** Returns whether a boolean option is true. */
    boolean flag(GenericDescriptor declaration, int option) {
        List<Long> values = optionsOf(declaration).getField(option).getVarintList();
        return !values.isEmpty() && values.get(values.size() - 1) != 0;
    }

    private UnknownFieldSet optionsOf(GenericDescriptor declaration) {
        return declaration instanceof FieldDescriptor field && field.isExtension()
                ? unregistered(field.toProto().getOptions()).getUnknownFields()
                : options.getOrDefault(declaration.getFullName(), UnknownFieldSet.getDefaultInstance());
    }

    /** Returns the field that describes one value of a field: that of a map's entry, or else the field itself. */
    static FieldDescriptor valueOf(FieldDescriptor field) {
        return field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
    }

    /** Returns the type of the messages that a field, a list or a map holds, or null if it holds others. */
    static @Nullable Descriptor heldBy(FieldDescriptor field) {
        FieldDescriptor value = valueOf(field);
        return value.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? value.getMessageType() : null;
    }
}
