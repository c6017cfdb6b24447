package io.revtree.internal.proto.descriptor;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.revtree.internal.fault.CorruptObjectException;
import java.util.List;

/** An option of the root's file in which a stored schema keeps more than its files. Only the stored form has it. */
public enum RootFileOption {
    ANY_TYPES(7761775),
    MIGRATIONS(7761783);

    private final int number;

    RootFileOption(int number) {
        this.number = number;
    }

    /** Returns the files of a schema with a value of this option. */
    public FileDescriptorSet addTo(FileDescriptorSet schema, String rootFile, byte[] value) {
        UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFrom(value))
                .build();
        FileDescriptorSet.Builder with = schema.toBuilder();
        for (FileDescriptorProto.Builder file : with.getFileBuilderList()) {
            if (file.getName().equals(rootFile)) {
                FileOptions options = unregistered(file.getOptions());
                file.setOptions(options.toBuilder()
                        .setUnknownFields(UnknownFieldSet.newBuilder(options.getUnknownFields())
                                .clearField(number)
                                .addField(number, field)
                                .build()));
            }
        }
        return with.build();
    }

    /** Returns the value in a stored schema; empty if it has none. */
    public byte[] in(FileDescriptorSet schema) {
        return ByteString.copyFrom(schema.getFileList().stream()
                        .flatMap(file -> values(file).stream())
                        .toList())
                .toByteArray();
    }

    /** Returns a stored schema without this option. */
    public FileDescriptorSet removeFrom(FileDescriptorSet schema) {
        FileDescriptorSet.Builder without = schema.toBuilder();
        for (FileDescriptorProto.Builder file : without.getFileBuilderList()) {
            if (!values(file.build()).isEmpty()) {
                FileOptions.Builder options = file.getOptionsBuilder();
                options.setUnknownFields(UnknownFieldSet.newBuilder(options.getUnknownFields())
                        .clearField(number)
                        .build());
                if (options.build().equals(FileOptions.getDefaultInstance())) {
                    file.clearOptions();
                }
            }
        }
        return without.build();
    }

    private List<ByteString> values(FileDescriptorProto file) {
        return file.getOptions().getUnknownFields().getField(number).getLengthDelimitedList();
    }

    /** Returns options whose extensions are all unknown fields, even if this program knows their declarations. */
    private static FileOptions unregistered(FileOptions options) {
        try {
            return FileOptions.parseFrom(options.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptObjectException("options of a file", e);
        }
    }
}
