package io.revtree.internal.proto.rewrite;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WrappersProto;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.options.Options;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The old and the new type of a field as one small file, which a step stores for its {@link JsonConversion}. The file has only what decides
 * the JSON of a value, so branches with the same change get the same step. Used once.
 */
public final class JsonStepTypes {
    /** The files of the types that have JSON of their own. */
    private static final List<FileDescriptor> IMPORTS = List.of(
            AnyProto.getDescriptor(),
            DurationProto.getDescriptor(),
            FieldMaskProto.getDescriptor(),
            StructProto.getDescriptor(),
            TimestampProto.getDescriptor(),
            WrappersProto.getDescriptor());

    private final FileDescriptorProto.Builder file =
            FileDescriptorProto.newBuilder().setName("step.proto");
    private final Map<GenericDescriptor, String> names = new HashMap<>();

    private JsonStepTypes() {}

    /** Returns the encoded file for two versions of a field. */
    public static ByteString of(FieldDescriptor from, FieldDescriptor to) {
        JsonStepTypes types = new JsonStepTypes();
        DescriptorProto.Builder older = types.file.addMessageTypeBuilder().setName("From");
        DescriptorProto.Builder newer = types.file.addMessageTypeBuilder().setName("To");
        older.addField(types.field(from).setName("value").setNumber(1).clearJsonName());
        newer.addField(types.field(to).setName("value").setNumber(1).clearJsonName());
        return types.file.build().toByteString();
    }

    /** Returns the messages of an encoded file, or throws {@link CorruptObjectException}. */
    static List<Descriptor> link(ByteString encoded) {
        try {
            FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().mergeFrom(encoded);
            IMPORTS.forEach(imported -> file.addDependency(imported.getName()));
            file.getOptionsBuilder()
                    .setUnknownFields(UnknownFieldSet.newBuilder()
                            .mergeVarintField(Options.PLAIN_SPELLING_FIELD_NUMBER, 1)
                            .build());
            if (file.getMessageTypeCount() < 2) {
                throw new InvalidProtocolBufferException("it has fewer than two messages");
            }
            return FileDescriptor.buildFrom(file.build(), IMPORTS.toArray(FileDescriptor[]::new))
                    .getMessageTypes();
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new CorruptObjectException("the types of a step of a migration cannot be read", e);
        }
    }

    private FieldDescriptorProto.Builder field(FieldDescriptor field) {
        FieldDescriptorProto.Builder copy = FieldDescriptorProto.newBuilder()
                .setName(field.getName())
                .setNumber(field.getNumber())
                .setType(field.getType().toProto())
                .setLabel(
                        field.isRepeated()
                                ? FieldDescriptorProto.Label.LABEL_REPEATED
                                : FieldDescriptorProto.Label.LABEL_OPTIONAL);
        if (field.toProto().hasJsonName() && FileForm.hasPlainSpelling(field.getFile())) {
            copy.setJsonName(field.getJsonName());
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> copy.setTypeName("." + declared(field.getMessageType()));
            case ENUM -> copy.setTypeName("." + declared(field.getEnumType()));
            default -> copy;
        };
    }

    /** Returns the name of a message or an enum in the file, and declares it at its first use. */
    private String declared(GenericDescriptor type) {
        if (IMPORTS.stream()
                .anyMatch(imported -> imported.getName().equals(type.getFile().getName()))) {
            return type.getFullName();
        }
        String name = "T" + names.size();
        String known = names.putIfAbsent(type, name);
        if (known != null) {
            return known;
        }
        if (type instanceof Descriptor message) {
            copy(message, file.addMessageTypeBuilder().setName(name));
        } else {
            EnumDescriptorProto.Builder copy = file.addEnumTypeBuilder().setName(name);
            ((EnumDescriptor) type)
                    .getValues()
                    .forEach(value -> copy.addValue(value.toProto().toBuilder().clearOptions()));
        }
        return name;
    }

    private void copy(Descriptor message, DescriptorProto.Builder copy) {
        if (message.getOptions().getMapEntry()) {
            copy.getOptionsBuilder().setMapEntry(true);
        }
        message.getRealOneofs().forEach(oneof -> copy.addOneofDeclBuilder().setName(oneof.getName()));
        for (FieldDescriptor field : message.getFields()) {
            OneofDescriptor oneof = field.getRealContainingOneof();
            copy.addField(oneof == null ? field(field) : field(field).setOneofIndex(oneof.getIndex()));
        }
    }
}
