package io.revtree.schema;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.CorruptObjectException;
import io.revtree.schema.OwnerOptions.Place;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Reader and writer of {@link OwnerOptions} as annotations in proto files, by number and shape. */
final class OwnerAnnotations {

    private OwnerAnnotations() {}

    /** Returns the options that files state. */
    static OwnerOptions read(FileDescriptorSet... sets) {
        Map<Place, String> values = new HashMap<>();
        for (FileDescriptorSet files : sets) {
            SchemaFiles.messages(files).forEach((name, message) -> {
                read(message.getOptions(), name, values);
                message.getFieldList().stream()
                        .filter(FieldDescriptorProto::hasOptions)
                        .forEach(field -> read(field.getOptions(), name + "." + field.getName(), values));
            });
        }
        return new OwnerOptions(values);
    }

    private static void read(Message options, String name, Map<Place, String> into) {
        UnknownFieldSet custom = unregistered(options).getUnknownFields();
        for (OwnerOption option : OwnerOption.values()) {
            String value = standsIn(option, options) ? option.decode(custom.getField(option.number)) : null;
            if (value != null) {
                into.putIfAbsent(new Place(option, name), value);
            }
        }
    }

    /** Returns the files with an annotation for each option that is set, and with none for any other. */
    static FileDescriptorSet write(FileDescriptorSet files, OwnerOptions wanted) {
        FileDescriptorSet.Builder written = files.toBuilder();
        for (FileDescriptorProto.Builder file : written.getFileBuilderList()) {
            String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
            file.getMessageTypeBuilderList().forEach(message -> write(message, prefix + message.getName(), wanted));
        }
        return written.build();
    }

    private static void write(DescriptorProto.Builder message, String name, OwnerOptions wanted) {
        write(
                message.getOptions(),
                name,
                wanted,
                now -> message.setOptions((MessageOptions) now),
                message::clearOptions);
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            write(
                    field.getOptions(),
                    name + "." + field.getName(),
                    wanted,
                    now -> field.setOptions((FieldOptions) now),
                    field::clearOptions);
        }
        message.getNestedTypeBuilderList().forEach(nested -> write(nested, name + "." + nested.getName(), wanted));
    }

    /** Changes options only if their values differ, so that files without owner's options keep their bytes. */
    private static void write(
            Message options, String name, OwnerOptions wanted, Consumer<Message> set, Runnable clear) {
        Message plain = unregistered(options);
        UnknownFieldSet custom = plain.getUnknownFields();
        for (OwnerOption option : OwnerOption.values()) {
            String value = wanted.get(new Place(option, name));
            boolean isSet = !value.equals(OwnerOption.OFF);
            if (standsIn(option, options)
                    && !Objects.equals(option.decode(custom.getField(option.number)), isSet ? value : null)) {
                UnknownFieldSet.Builder changed = custom.toBuilder().clearField(option.number);
                custom = (isSet ? changed.addField(option.number, option.encode(value)) : changed).build();
            }
        }
        if (!custom.equals(plain.getUnknownFields())) {
            Message now = plain.toBuilder().setUnknownFields(custom).build();
            if (now.getSerializedSize() == 0) {
                clear.run();
            } else {
                set.accept(now);
            }
        }
    }

    /** Returns whether an option extends this kind of options. */
    static boolean standsIn(OwnerOption option, Message options) {
        return option.target == OwnerOption.Target.MESSAGE
                ? options instanceof MessageOptions
                : options instanceof FieldOptions;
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
