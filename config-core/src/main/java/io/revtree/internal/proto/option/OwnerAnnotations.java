package io.revtree.internal.proto.option;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProtoOrBuilder;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerOption.Target;
import io.revtree.internal.proto.option.OwnerOptions.Slot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reader and writer of {@link OwnerOptions} as annotations in proto files, by number and shape. */
public final class OwnerAnnotations {

    private final OwnerOptions wanted;
    private final boolean hasRules;
    private final boolean statesOff;

    private OwnerAnnotations(OwnerOptions wanted, boolean statesOff) {
        this.statesOff = statesOff;
        this.wanted = wanted;
        this.hasRules = wanted.has(OwnerOption.RULES);
    }

    /** Returns the options that files state. */
    public static OwnerOptions read(FileDescriptorSet... sets) {
        Map<Slot, String> values = new HashMap<>();
        for (FileDescriptorSet files : sets) {
            SchemaFiles.messages(files).forEach((name, message) -> {
                read(Target.MESSAGE, name, message.getOptions(), values);
                message.getFieldList().stream()
                        .filter(FieldDescriptorProto::hasOptions)
                        .forEach(field -> read(Target.FIELD, name + "." + field.getName(), field.getOptions(), values));
                message.getOneofDeclList()
                        .forEach(oneof -> read(Target.ONEOF, name + "." + oneof.getName(), oneof.getOptions(), values));
                readExtensions(name + ".", message.getExtensionList(), values);
            });
            files.getFileList().forEach(file -> readExtensions(prefix(file), file.getExtensionList(), values));
        }
        return new OwnerOptions(values);
    }

    private static void readExtensions(String prefix, List<FieldDescriptorProto> extensions, Map<Slot, String> into) {
        extensions.stream()
                .filter(RuleDeclarations::isPredefinedRule)
                .forEach(each -> read(Target.EXTENSION, prefix + each.getName(), each.getOptions(), into));
    }

    private static void read(Target target, String name, Message options, Map<Slot, String> into) {
        UnknownFieldSet custom = unregistered(options).getUnknownFields();
        for (OwnerOption option : OwnerOption.values()) {
            boolean isThere = option.target == target && custom.hasField(option.number);
            String value = isThere ? option.decode(custom.getField(option.number)) : null;
            if (value != null) {
                into.putIfAbsent(new Slot(option, name), value);
            }
        }
    }

    /** Returns the files with an annotation for each option that is set, and with none for any other. */
    public static FileDescriptorSet write(FileDescriptorSet files, OwnerOptions wanted) {
        return write(files, new OwnerAnnotations(wanted, false));
    }

    /** Returns the files with an annotation for each option that is set or stated to be off. */
    public static FileDescriptorSet writeStated(FileDescriptorSet files, OwnerOptions wanted) {
        return write(files, new OwnerAnnotations(wanted, true));
    }

    private static FileDescriptorSet write(FileDescriptorSet files, OwnerAnnotations writer) {
        FileDescriptorSet.Builder written = files.toBuilder();
        for (FileDescriptorProto.Builder file : written.getFileBuilderList()) {
            file.getMessageTypeBuilderList()
                    .forEach(message -> writer.write(message, prefix(file) + message.getName()));
            writer.writeExtensions(prefix(file), file.getExtensionBuilderList());
        }
        return written.build();
    }

    private static String prefix(FileDescriptorProtoOrBuilder file) {
        return file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
    }

    private void write(DescriptorProto.Builder message, String name) {
        write(Target.MESSAGE, name, message);
        message.getFieldBuilderList().forEach(field -> write(Target.FIELD, name + "." + field.getName(), field));
        message.getOneofDeclBuilderList().forEach(oneof -> write(Target.ONEOF, name + "." + oneof.getName(), oneof));
        writeExtensions(name + ".", message.getExtensionBuilderList());
        message.getNestedTypeBuilderList().forEach(nested -> write(nested, name + "." + nested.getName()));
    }

    private void writeExtensions(String prefix, List<FieldDescriptorProto.Builder> extensions) {
        extensions.stream()
                .filter(RuleDeclarations::isPredefinedRule)
                .forEach(each -> write(Target.EXTENSION, prefix + each.getName(), each));
    }

    /** Changes options only if their values differ, so that files without owner's options keep their bytes. */
    private void write(Target target, String name, Message.Builder declaration) {
        FieldDescriptor options = declaration.getDescriptorForType().findFieldByName("options");
        Message plain = unregistered((Message) declaration.getField(options));
        UnknownFieldSet custom = plain.getUnknownFields();
        for (OwnerOption option : OwnerOption.values()) {
            if (option.target == target) {
                custom = with(custom, new Slot(option, name));
            }
        }
        if (!custom.equals(plain.getUnknownFields())) {
            Message now = plain.toBuilder().setUnknownFields(custom).build();
            if (now.getSerializedSize() == 0) {
                declaration.clearField(options);
            } else {
                declaration.setField(options, now);
            }
        }
    }

    private UnknownFieldSet with(UnknownFieldSet custom, Slot slot) {
        OwnerOption option = slot.option();
        String value = wanted.get(slot);
        if (statesOff && value.equals(OwnerOption.OFF) && wanted.stated().contains(slot)) {
            UnknownFieldSet.Field off = option.form == OwnerOption.Form.BOOL
                    ? UnknownFieldSet.Field.newBuilder().addVarint(0).build()
                    : option.encode(value);
            return custom.toBuilder().addField(option.number, off).build();
        }
        boolean isSet = !value.equals(OwnerOption.OFF);
        UnknownFieldSet.Field field = custom.getField(option.number);
        boolean isSplit = hasRules && field.getLengthDelimitedList().size() > 1;
        if (!isSplit && Objects.equals(option.decode(field), isSet ? value : null)) {
            return custom;
        }
        UnknownFieldSet.Builder changed = custom.toBuilder().clearField(option.number);
        return (isSet ? changed.addField(option.number, option.encode(value)) : changed).build();
    }

    /** Returns options whose extensions are all unknown fields, even if this program knows their declarations. */
    private static Message unregistered(Message options) {
        try {
            return options.getSerializedSize() == 0
                    ? options
                    : options.getParserForType().parsePartialFrom(options.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("options of a message or field", e);
        }
    }
}
